/**
 * Three brokers of charts/kafka keep their messages while one host is off. Not proved here: the
 * official image, where the lab builds a substitute, and any load.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { kafka, kafkaClients } from "../support/applications";
import { nodes } from "../support/served";
import { LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");

let site: LabSite;
/** By the number of their broker. */
let hosts: string[];
let off: string | undefined;
beforeAll(async () => {
  site = await LabSite.open();
  // Data outlive their release.
  await site.on("node1", "rm -rf /srv/home/volumes/kafka");
  const document = parseDocument(before);
  document.setIn(["releases", "kcat"], kafkaClients);
  document.setIn(["releases", "kafka"], { ...kafka, networkPolicy: { from: ["kcat"] } });
  writeFileSync(inventory, document.toString());
  await site.lab("hosts");
  await site.up();
  hosts = (await kubectl("get pods -o jsonpath={.items[*].spec.nodeName}")).split(" ");
});
afterAll(async () => {
  writeFileSync(inventory, before);
  if (off !== undefined) await site.lab("fault", "start", off);
  await site.up();
  // A StatefulSet leaves its claims.
  await kubectl("delete pvc --all --wait=false");
});

const kubectl = (args: string) => site.on("workstation", `kubectl -n kafka ${args}`);

/** Runs the client on a host that is on. */
function kcat(args: string): Promise<string> {
  const pod = `deployment/${nodes.find((node) => node !== off)}`;
  const client = "timeout 90 kcat -q -m 30 -b kafka.kafka:9092 -t letters";
  return site.on("workstation", `kubectl -n kcat exec -i ${pod} -- ${client} ${args}`);
}

const send = (text: string) => kcat(`-P -X acks=all -X enable.idempotence=true <<<${text}`);
const messages = () => kcat("-C -o beginning -e");

/**
 * Of the topic's only partition: the hosts of its leader, and of the brokers that have all its
 * messages.
 */
async function partition() {
  const listed = await kcat("-L");
  const [, leader, inSync] = /leader (\d), .* isrs: (\d(?:,\d)*)/.exec(listed) ?? [];
  if (inSync === undefined) throw new Error(`no leader: ${listed}`);
  const hostOf = (broker: string) => hosts[Number(broker)]!;
  return { leader: hostOf(leader!), inSync: inSync.split(",").map(hostOf).sort() };
}

const soon = <T>(ask: () => Promise<T>) => expect.poll(ask, { timeout: 600_000, interval: 5000 });

test("each host has a broker, and each broker the messages", async () => {
  expect([...hosts].sort()).toEqual(nodes);
  await send("first");
  await soon(partition).toMatchObject({ inSync: nodes });
  expect(await messages()).toBe("first\n");
  expect(await site.preview()).toEqual([]);
});

test("while the leader's host is off, the others have its messages and take new ones", async () => {
  off = (await partition()).leader;
  await site.lab("fault", "crash", off);
  await soon(partition).toMatchObject({ inSync: nodes.filter((node) => node !== off) });
  await soon(messages).toBe("first\n");
  await send("second");
  await soon(messages).toBe("first\nsecond\n");
});

test("its broker catches up when the host is back", async () => {
  await site.lab("fault", "start", off!);
  await soon(partition).toMatchObject({ inSync: nodes });
  expect(await messages()).toBe("first\nsecond\n");
  await site.quiet(300);
});
