/**
 * What the command does to machines of a simulated MaaS, and to an inventory. No real MaaS has been
 * asked.
 */
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { maasSiteOf, parseMaas } from "#commands/maas/command";
import { makeHostKey } from "#commands/maas/host-key";
import { maas } from "#commands/maas/maas";
import { MaasClient } from "#devices/maas/client";
import { remarks } from "#devices/maas/remarks";
import { withValues } from "#inventory/edit";
import { InventoryError } from "#inventory/inventory-error";
import { parseHostKey } from "#provider/ssh/host-key";
import { MaasSimulator } from "../../devices/maas/simulator";

const inventory = (more = "") => `site: rack
defaults: 2027
classes: { box: { architecture: amd64 } }
hosts:
  zotac: { class: box, address: 192.0.2.10, mesh: 10.66.0.10, roles: [load-balancer] }
  opti1:
    class: box
    address: 192.0.2.1
    mesh: 10.66.0.1
    roles: [worker] # from its tags
  opti2:
    class: box
    address: 192.0.2.2
    mesh: 10.66.0.2
mesh: { kind: wireguard, network: 10.66.0.0/24 }
maas:
  url: http://192.0.2.9:5240/MAAS/
  roles: { k8s-master: [control-plane], k8s-node: [worker], k8s-store: [storage] }
${more}`;

const texts = (text: string) => ({ inventory: { file: "stacks/rack.yaml", text } });

let simulator: MaasSimulator;
let text: string;
let lines: string[];
let converged: number;
beforeEach(() => {
  simulator = new MaasSimulator();
  simulator.add("opti1", { tag_names: ["k8s-node", "k8s-master", "ssd"] });
  simulator.add("opti2", {
    tag_names: ["k8s-node"],
    status_name: "Deployed",
    distro_series: "jammy",
  });
  simulator.add("stranger");
  text = inventory();
  lines = [];
  converged = 0;
});

async function does(args: string, { key = simulator.key, reply = "yes" } = {}): Promise<boolean> {
  return maas(parseMaas(`${args} --stack rack`.trim().split(" ")), {
    site: maasSiteOf(texts(text)),
    client: new MaasClient(await simulator.start(), key),
    say: (line) => lines.push(line),
    ask: () => Promise.resolve(reply),
    makeHostKey,
    write: (host, field, value) => void (text = withValues(text, [["hosts", host, field], value])),
    converge: async () => ((converged += 1), true),
    pause: () => Promise.resolve(),
  });
}
const states = () => [...simulator.machines.values()].map((m) => `${m.hostname} ${m.status_name}`);

test("roles go from the tags into the inventory, and only they", async () => {
  expect(await does("")).toBe(true);
  expect(text).toBe(
    inventory()
      .replace("roles: [worker] # from", "roles: [control-plane, worker] # from")
      .replace("mesh: 10.66.0.2\n", "mesh: 10.66.0.2\n    roles: [worker]\n"),
  );
  expect(lines).toEqual([
    "opti1: control-plane, worker",
    "opti2: worker",
    "opti1: MaaS has not deployed it (Ready); `npx croft maas deploy --stack rack` does it",
    "opti2: has Ubuntu jammy, not noble; `npx croft maas reset --stack rack opti2` reinstalls it",
  ]);
  expect(simulator.userData.size).toBe(0);
});

// Broken by: trusting the key of whoever answers first.
test("a machine without a system gets one, with the host key that the inventory pins", async () => {
  expect(await does("deploy")).toBe(true);
  expect(states()).toEqual(["opti1 Deployed", "opti2 Deployed", "stranger Ready"]);
  expect(simulator.machines.get("id-opti1")?.distro_series).toBe("noble");
  expect(simulator.machines.get("id-opti2")?.distro_series).toBe("jammy");
  const pinned = /opti1:[^]*?hostKey: (ssh-ed25519 \S+)\n/.exec(text)?.[1] ?? "";
  expect(parseHostKey(pinned).type).toBe("ssh-ed25519");
  const userData = simulator.userData.get("opti1");
  expect(userData).toMatch(/^#cloud-config\n/);
  expect(userData).toContain(`  ed25519_public: ${pinned}\n`);
  expect(text).not.toContain("PRIVATE");
});

test("a power controller may take half a minute", async () => {
  const fast = 20;
  const timeout = AbortSignal.timeout.bind(AbortSignal);
  const clock = vi.spyOn(AbortSignal, "timeout").mockImplementation((time) => timeout(time / fast));
  onTestFinished(() => clock.mockRestore());
  simulator.controllerMilliseconds = 30_000 / fast;
  expect(await does("deploy")).toBe(true);
});

test("the host key is in the inventory when the installation begins", async () => {
  let then = "";
  const idle = () => Promise.resolve();
  simulator = new MaasSimulator({
    install: async () => void (then = text),
    erase: idle,
    cutPower: idle,
  });
  simulator.add("opti1");
  await does("deploy");
  expect(then).toContain("hostKey: ssh-ed25519 ");
  expect(then).toBe(text);
});

test("a machine that MaaS would not install gets no other host key", async () => {
  simulator.add("opti1", { status_name: "Rescue mode" });
  expect(await does("deploy")).toBe(false);
  expect(lines).toEqual(["opti1: is Rescue mode in MaaS; run this again when it is Ready there"]);
  expect(text).toBe(inventory());
});

test("a failed installation is made again, and erases no other disk", async () => {
  simulator.add("opti1", { status_name: "Failed deployment" });
  expect(await does("deploy")).toBe(true);
  expect(states()[0]).toBe("opti1 Deployed");
  expect(simulator.erased).toEqual([]);
});

test("nothing is released unless the inventory allows it", async () => {
  await expect(does("reset")).rejects.toThrow(
    "nothing may erase opti1, opti2; to allow it, write under `maas` in the inventory: erase: [opti1, opti2]",
  );
  text = inventory("  erase: [opti2]\n");
  expect(await does("reset opti2", { reply: "no" })).toBe(false);
  expect(states()[1]).toBe("opti2 Deployed");
});

test("reset releases, installs and converges; one that fails is named, and the others go on", async () => {
  text = inventory("  erase: [rack]\n");
  expect(await does("reset")).toBe(true);
  expect(converged).toBe(1);
  expect(simulator.erased.sort()).toEqual(["opti1 quickly", "opti2 quickly"]);
  expect(simulator.machines.get("id-opti2")?.distro_series).toBe("noble");
  simulator.broken.add("opti1");
  expect(await does("reset")).toBe(false);
  expect(lines).toContain("opti1: is Failed deployment in MaaS; look at its events there");
  expect(lines).toContain("opti2: is installed");
  expect(converged).toBe(1);
});

test("a machine released by hand, and roles that differ, are remarks", () => {
  simulator.add("opti2", { tag_names: ["k8s-store"] });
  const site = maasSiteOf(texts(text));
  expect(remarks(site, [...simulator.machines.values()].slice(1), "rack")).toEqual([
    "opti2: MaaS has not deployed it (Ready); `npx croft maas deploy --stack rack` does it",
    "opti2: its tags in MaaS make it storage, and the inventory no role; `npx croft maas --stack rack` updates the inventory",
  ]);
});

test.each([
  ["a wrong key", "", { key: "a:b:c" }, /^MaaS at 127\.0\.0\.1:\d+ refuses the API key$/],
  ["half a key", "", { key: "a:b" }, /has three parts separated by colons/],
  ["an unknown host", "deploy opti3", {}, "MaaS knows no host opti3; did you mean opti1?"],
  ["an unknown act", "deplo", {}, "deplo is unknown; did you mean deploy?"],
])("refused: %s", async (_, args, more, reason) => {
  await expect(does(args, more)).rejects.toThrow(reason);
});

test("an inventory with an invalid MaaS field is refused", () => {
  const wrong = inventory("  erase: [opti9]\n  ubuntu: '24.04'\n");
  expect(() => maasSiteOf(texts(wrong))).toThrow(InventoryError);
  const none = inventory().replace(/^maas:[^]*/m, "");
  expect(() => maasSiteOf(texts(none))).toThrow(
    "stacks/rack.yaml has no section `maas`; add it with the `url` of MaaS",
  );
});

// Broken by: reading the inventory alone. In the shell of a lab, `reset` would release the machines
// that the lab copies.
test("the hosts of a twin are none of MaaS's, unless its overlay names one", () => {
  const hosts = "hosts: { opti1: { address: 10.77.3.4 } }\n";
  const site = (text: string) =>
    maasSiteOf({ ...texts(inventory()), overlay: { file: "o", text } });
  expect(() => site(hosts)).toThrow(
    "CROFT_OVERLAY names other hosts than those that MaaS installs",
  );
  const { maas, hosts: found } = site(`${hosts}maas: { url: "http://127.0.0.1:5240/MAAS" }\n`);
  expect(maas.url).toBe("http://127.0.0.1:5240/MAAS");
  expect(maas.roles).toHaveProperty("k8s-store");
  expect(found.find(({ name }) => name === "opti1")?.address).toBe("10.77.3.4");
});
