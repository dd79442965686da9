/**
 * Machines without a system become a cluster, and one of them is reinstalled. A simulator of MaaS
 * makes a container of the twin for each machine that it installs. The test creates this twin, and
 * removes it. Not proved here: a real MaaS, Ubuntu, and cloud-init.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { MaasClient } from "#devices/maas/client";
import { MaasSimulator } from "../../devices/maas/simulator";
import { withMaas } from "../support/devices";
import { Machines } from "../support/machines";
import { eventually, LabSite } from "../support/site";

const stack = "maas";
const inventory = "stacks/maas.yaml";
const before = readFileSync(inventory, "utf8");
const tags = { opti1: "k8s-master", opti2: "k8s-node", opti3: "k8s-node" };
const names = Object.keys(tags);

let site: LabSite;
let simulator: MaasSimulator;
let url: string;
beforeAll(async () => {
  site = await LabSite.bare(stack);
  const machines = await Machines.of(stack);
  simulator = new MaasSimulator(machines);
  for (const [name, tag] of Object.entries(tags)) {
    simulator.add(name, { tag_names: [tag], ip_addresses: [machines.addressOf(name)] });
    await machines.erase(name);
  }
  url = await simulator.start();
  const overlay = site.environment["CROFT_OVERLAY"]!;
  writeFileSync(overlay, withMaas(readFileSync(overlay, "utf8"), url, names));
  site.environment["CROFT_MAAS_KEY"] = simulator.key;
});
afterAll(async () => {
  writeFileSync(inventory, before);
  await LabSite.unopened(stack).lab("down");
});

async function maas(...args: readonly string[]): Promise<string> {
  const done = await site.run(
    "node",
    ["dist/program/croft.js", "maas", ...args, "--stack", stack],
    1800,
  );
  expect(done.code, [done.stdout, done.stderr, ...simulator.failures].join("\n")).toBe(0);
  return done.stdout;
}

/** Expects a preview without changes, and nothing that MaaS knows better; then all nodes. */
async function converged(): Promise<void> {
  await site.quiet(120);
  const { stdout, stderr } = await site.run("pulumi", ["preview", "--non-interactive"]);
  expect(stdout + stderr).not.toContain("MaaS");
  await site.lab("env"); // writes the kubeconfig
  await eventually("all nodes", 60, async () => {
    const { stdout } = await site.run("kubectl", ["get", "nodes", "--no-headers"]);
    const ready = names.every((name) => new RegExp(`^${name} +Ready `, "m").test(stdout));
    return ready || undefined;
  });
}

test("the roles come from the tags, and the machines get a system", async () => {
  writeFileSync(inventory, before.replace(/^ +roles: \[(control-plane|worker)\]\n/gm, ""));
  await maas();
  expect(readFileSync(inventory, "utf8")).toBe(before);
  await maas("deploy");
  for (const name of names) expect(await site.on(name, "hostname")).toBe(`${name}\n`);
});

test("they become a cluster", { timeout: 2_400_000 }, async () => {
  await site.up();
  await converged();
});

test("one is erased, reinstalled, and back in the cluster", { timeout: 2_400_000 }, async () => {
  const identity = () => site.on("opti3", "cat /etc/machine-id");
  const former = await identity();
  await maas("reset", "opti3", "--yes");
  expect(await identity()).not.toBe(former);
  await converged();
});

test("a preview names the one that somebody has released by hand", async () => {
  await new MaasClient(url, simulator.key).release("id-opti3", "erase");
  await eventually("its end", 60, async () => {
    return simulator.machines.get("id-opti3")?.status_name === "Ready" || undefined;
  });
  const { code, stdout, stderr } = await site.run("pulumi", ["preview", "--non-interactive"]);
  expect(code).not.toBe(0);
  expect(stdout + stderr).toMatch(
    /opti3: MaaS has not deployed it \(Ready\); `.*deploy --stack maas`/,
  );
});
