import { setTimeout as sleep } from "node:timers/promises";
import { parseDocument } from "yaml";
import { brokerAnswers } from "./mqtt";
import { eventually, type LabSite } from "./site";

export const broker = {
  address: "10.77.0.241",
  /** The only other address that MetalLB has. */
  spare: "10.77.0.242",
  /**
   * MetalLB ranks nodes by a hash of their name and the address. This one is last, so the broker
   * outlives the announcer.
   */
  host: "node2",
} as const;

/** The lab's inventory with an MQTT broker, at its own address and behind the balancer. */
export function withBroker(inventory: string): string {
  const document = parseDocument(inventory);
  document.setIn(["kubernetes", "serviceAddresses"], [`${broker.address}-${broker.spare}`]);
  document.setIn(["releases", "mqtt"], {
    image: "docker.io/library/eclipse-mosquitto:2.0.21",
    files: { "/mosquitto/config/mosquitto.conf": "listener 1883\nallow_anonymous true\n" },
    ports: [1883],
    host: broker.host,
    address: broker.address,
    expose: { port: 1883 },
  });
  return document.toString();
}

/** @throws Error if no message comes back from there in time */
export function awaitBroker(address: string): Promise<boolean> {
  return eventually(
    `the broker at ${address}`,
    180,
    async () => (await brokerAnswers(address)) || undefined,
  );
}

/** The node that announces the broker's address, once all speakers run and agree. */
async function announcer(site: LabSite): Promise<string> {
  const kubectl = "kubectl -n kube-metallb";
  await site.on("workstation", `${kubectl} rollout status daemonset/speaker --timeout=170s`);
  const ask = `${kubectl} get servicel2statuses -l metallb.io/service-name=croft-address-mqtt -o 'jsonpath={.items[*].status.node}'`;
  return eventually("one announcer beside the broker's node", 120, async () => {
    const node = await site.on("workstation", ask);
    return /^\w+$/.test(node) && node !== broker.host ? node : undefined;
  });
}

/**
 * Switches off the node that announces the broker's address, while a new client comes four times a
 * second, and starts it again.
 * @returns the longest time without an answer in seconds, up to 20 seconds after the first new one
 */
export async function longestGap(site: LabSite): Promise<number> {
  const node = await announcer(site);
  await awaitBroker(broker.address);
  let [last, longest] = [performance.now(), 0];
  const note = () => {
    longest = Math.max(longest, performance.now() - last);
    last = performance.now();
  };
  const clients = setInterval(
    () => void brokerAnswers(broker.address).then((answers) => answers && note()),
    250,
  );
  try {
    await site.lab("fault", "crash", node);
    await awaitBroker(broker.address);
    await sleep(20_000);
    // A second gap may have begun.
    await awaitBroker(broker.address);
    note();
    return longest / 1000;
  } finally {
    clearInterval(clients);
    await site.lab("fault", "start", node);
    await site.quiet(600);
  }
}
