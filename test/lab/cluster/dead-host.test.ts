/**
 * A host dies that is control plane and storage host at once. The others go on, it leaves for good,
 * and it returns as a new one. Not proved here: a long copy, since three hosts with three copies
 * already hold everything.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { eventually, LabSite } from "../support/site";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");

interface Document {
  hosts: Record<string, { state?: string }>;
  storage: { replicas: number; tiebreaker?: false };
}

function declare(change: (document: Document) => void): void {
  const document = parse(before) as Document;
  change(document);
  writeFileSync(inventory, stringify(document));
}

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});
afterAll(() => writeFileSync(inventory, before));

const ceph = async (order: string) =>
  site.on("node1", `cephadm shell -- ceph ${order} 2>/dev/null`);

test("a dead host stops nothing once it is declared offline", async () => {
  await site.lab("fault", "crash", "node3");
  declare(({ hosts }) => (hosts["node3"]!.state = "offline"));
  // What ran there may start elsewhere.
  expect(await site.up()).toEqual([
    { op: "update", kind: "croft:kubernetes:Cluster", name: "kubernetes", fields: ["dnsHosts"] },
    { op: "create", kind: "croft:storage:FencedNode", name: "storage-fencing-node3", fields: [] },
  ]);
  expect(await site.preview()).toEqual([]);
});

// Broken by: waiting until the dead monitor and OSD answer, or refusing to leave two control
// planes.
test("it leaves etcd, Kubernetes and Ceph when the inventory no longer has it", async () => {
  declare(({ hosts, storage }) => {
    delete hosts["node3"];
    storage.replicas = 2;
    storage.tiebreaker = false;
  });
  await site.up();
  expect(await site.preview()).toEqual([]);
  const { stdout } = await site.run("kubectl", ["get", "nodes", "--no-headers"]);
  expect(stdout).not.toContain("node3");
  expect(await ceph("osd tree")).not.toMatch(/node3|down/);
  expect(await ceph("mon dump")).not.toContain("node3");
  // Broken by: a first manager that keeps the number of replicas of the bootstrap.
  expect(await ceph("health detail")).not.toContain("TOO_FEW_OSDS");
  const page = await site.output("page");
  await eventually("the web app", 60, () => site.fetch(page));
});

test("it returns as a new host, once somebody has emptied its disk", async () => {
  await site.lab("fault", "start", "node3");
  writeFileSync(inventory, before);
  const { code, stdout } = await site.run("pulumi", ["preview", "--non-interactive"]);
  expect(code).not.toBe(0);
  const [, wipe = ""] =
    /removed from this cluster; to discard its data, run: (.*)/.exec(stdout) ?? [];
  expect(wipe).toMatch(/^wipefs --all \/dev\//);
  await site.on("node3", wipe);
  await site.up();
  await site.quiet(60);
  expect(await ceph("osd tree")).toMatch(/host node3/);
});
