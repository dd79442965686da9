/**
 * What a change of the inventory does to the graph: exactly which resources are added, removed and
 * changed. What the engine and the hosts then do is tested elsewhere.
 */
import * as pulumi from "@pulumi/pulumi";
import { expect, test, vi } from "vitest";
import { InventoryError } from "../../inventory/inventory-error";
import { difference } from "../support/graph";
import { type Document, hostKey, recordingOf, siteOf, stackDocument } from "../support/stacks";

const graphOf = async (document: Document) => (await recordingOf(document)).resources;

/** What a change of a stack's inventory does to its graph. */
async function changeOf(stack: string, change: (document: Document) => void) {
  const after = stackDocument(stack);
  change(after);
  return difference(await graphOf(stackDocument(stack)), await graphOf(after));
}

/**
 * Without inputs that only say how hosts are reached, since many resources hold the accesses of all
 * members.
 */
function loud(changed: Record<string, string[]>): Record<string, string[]> {
  const silent =
    /^(access|members|peers|nodes|candidates|controlPlanes|fencing|volumeHosts|backing|workers|upgrade)$|^hosts\[\d+\]/;
  return Object.fromEntries(
    Object.entries(changed)
      .map(([name, inputs]) => [name, inputs.filter((input) => !silent.test(input))] as const)
      .filter(([, inputs]) => inputs.length > 0),
  );
}

function faultsOf(stack: string, change: (document: Document) => void): string[] {
  const document = stackDocument(stack);
  change(document);
  try {
    siteOf(document);
    return [];
  } catch (error) {
    if (!(error instanceof InventoryError)) throw error;
    return error.faults.map(({ path, reason }) => `${path}: ${reason}`);
  }
}

const named = (name: string) => new RegExp(`(^|[ .-])${name}($|[.-])`);

// Broken by: naming anything after an address or a list position, so that a renamed host keeps old
// resources.
test("renaming a host removes and adds exactly the resources that bear its name", async () => {
  const { added, removed, changed } = await changeOf("lab", ({ hosts }) => {
    hosts["cellar"] = hosts["node2"]!;
    delete hosts["node2"];
  });
  expect(removed.filter((resource) => !named("node2").test(resource))).toEqual([]);
  expect(added).toEqual(removed.map((r) => r.replace("node2", "cellar")).sort());
  expect(removed).toEqual(
    expect.arrayContaining([
      "croft:host:Machine node2",
      "croft:kubernetes:ControlPlane kubernetes-node2",
      "croft:loadbalancer:Server balancer-gate.api.node2",
      "croft:mesh:MeshPeer mesh-node2",
      "croft:storage:CephOsd storage-node2.croft-node2-disk0",
    ]),
  );
  for (const host of ["gate", "node1", "node3"])
    expect(changed[`croft:host:File ${host}-hosts`]).toEqual(["content"]);
});

// Broken by: identifying OSDs by their position, so that a new disk moves the existing ones.
test("one more disk adds one OSD", async () => {
  const disk = "/dev/disk/by-id/croft-node2-disk1";
  const { added, removed, changed, edges } = await changeOf("lab", ({ hosts }) => {
    hosts["node2"]!["disks"] = [disk, "/dev/disk/by-id/croft-node2-disk0"];
  });
  expect({ added, removed }).toEqual({
    added: ["croft:storage:CephOsd storage-node2.croft-node2-disk1"],
    removed: [],
  });
  // Each OSD's share of the memory would shrink too, but the mocked host has so little that both
  // get the minimum.
  expect(loud(changed)).toEqual({
    "croft:host:Machine node2": ["disks"],
    "croft:storage:CephCluster storage": ["disks"],
  });
  expect(Object.keys(edges)).toEqual(["croft:storage:CephFilesystem storage-home"]);
});

test("replacing a disk adds one OSD and removes one", async () => {
  const { added, removed } = await changeOf("lab", ({ hosts }) => {
    hosts["node2"]!["disks"] = ["/dev/disk/by-id/croft-node2-disk9"];
  });
  expect({ added, removed }).toEqual({
    added: ["croft:storage:CephOsd storage-node2.croft-node2-disk9"],
    removed: ["croft:storage:CephOsd storage-node2.croft-node2-disk0"],
  });
});

test("two hosts that swap their local addresses keep their resources; only endpoints change", async () => {
  const { added, removed, changed } = await changeOf("lab", ({ hosts }) => {
    const [first, two] = [hosts["node1"]!, hosts["node2"]!];
    [first["address"], two["address"]] = [two["address"], first["address"]];
  });
  expect([added, removed]).toEqual([[], []]);
  // Their host keys stay with their names, so a swap in the inventory alone is refused at the first
  // connection.
  expect(loud(changed)).toEqual(
    Object.fromEntries(
      [
        ["node1", ["gate", "node2", "node3"]] as const,
        ["node2", ["gate", "node1", "node3"]] as const,
      ].map(([peer, hosts]) => [
        `croft:mesh:MeshPeer mesh-${peer}`,
        hosts.map((host) => `hosts.${host}.endpoint`),
      ]),
    ),
  );
});

test("moving a host to another class with the same roles changes only its labels", async () => {
  const { added, removed, changed } = await changeOf("optiplex", (document) => {
    const classes = document["classes"] as Record<string, object>;
    classes["quiet"] = {
      ...structuredClone(classes["store"]),
      labels: { "example.org/noise": "low" },
    };
    document.hosts["opti5"]!["class"] = "quiet";
  });
  expect([added, removed]).toEqual([[], []]);
  expect(loud(changed)).toEqual({ "croft:kubernetes:Worker kubernetes-opti5": ["labels"] });
});

test("moving a storage host to the control plane is refused, since too few storage hosts are left", () => {
  expect(faultsOf("optiplex", ({ hosts }) => (hosts["opti5"]!["class"] = "control"))).toEqual([
    "hosts.opti5.disks: only hosts with the role storage can have disks; write `roles: [control-plane, worker, storage]` in a copy of classes.control for opti5 alone, or remove them",
    "storage.replicas: 3 copies need 3 hosts with the role storage, but there are 2; add such hosts with `disks`, or write `replicas: 2`",
  ]);
});

// Broken by: refusing an even number of control planes, so that a dead one of three could not be
// removed.
test("one of three control planes can be removed; a warning says that two survive no failure", async () => {
  const warn = vi.spyOn(pulumi.log, "warn").mockResolvedValue();
  const { removed } = await changeOf("trio", (document) => {
    delete document.hosts["pc3"];
    (document["storage"] as Record<string, unknown>)["replicas"] = 2;
  });
  expect(removed).toContain("croft:kubernetes:ControlPlane kubernetes-pc3");
  expect(warn.mock.calls.map(([text]) => text)).toEqual([
    "2 control planes survive no more failures than 1: add or remove one when you can",
  ]);
  warn.mockRestore();
});

// The provider refuses this on the host: the new role would be created before the old one is
// removed.
test("turning two workers into control planes replaces their membership in the cluster", async () => {
  const { added, removed } = await changeOf("pi", ({ hosts }) => {
    for (const name of ["pi2", "pi3"]) hosts[name]!["class"] = "controller";
  });
  const role = (resource: string) => resource.startsWith("croft:kubernetes:");
  expect(added.filter(role)).toEqual([
    "croft:kubernetes:ControlPlane kubernetes-pi2",
    "croft:kubernetes:ControlPlane kubernetes-pi3",
  ]);
  expect(removed).toEqual([
    "croft:kubernetes:Worker kubernetes-pi2",
    "croft:kubernetes:Worker kubernetes-pi3",
  ]);
});

test("declaring a host offline changes only the access to it and the replicas of CoreDNS, and has its pods rescheduled", async () => {
  const { added, removed, changed, edges } = await changeOf("lab", ({ hosts }) => {
    hosts["node3"]!["state"] = "offline";
  });
  expect(added).toEqual(["croft:storage:FencedNode storage-fencing-node3"]);
  expect([removed, loud(changed)]).toEqual([
    [],
    { "croft:kubernetes:Cluster kubernetes": ["dnsHosts"] },
  ]);
  // A release would otherwise wait for a pod that cannot move yet.
  expect(edges["croft:releases:ReleaseObjects releases-visits"]).toEqual([`+ ${added[0]}`]);
});

// Broken by: shutting it down in a row that no preview shows, or letting Ceph copy its data
// meanwhile.
test("declaring a host stopped switches its machine, and keeps its data where they are", async () => {
  const { added, removed, changed, edges } = await changeOf("lab", ({ hosts }) => {
    hosts["node3"]!["state"] = "stopped";
  });
  expect([added, removed, edges]).toEqual([[], [], {}]);
  expect(loud(changed)).toEqual({
    "croft:host:Machine node3": ["power", "switching"],
    "croft:kubernetes:Cluster kubernetes": ["dnsHosts"],
    "croft:storage:CephCluster storage": ["flags"],
  });
});

test("a host that the others need cannot be declared stopped", () => {
  const faults = faultsOf("lab", ({ hosts }) => {
    hosts["node2"]!["state"] = "offline";
    hosts["node3"]!["state"] = "stopped";
  });
  expect(faults.sort().reverse()).toEqual([
    "hosts.node3.state: stops the cluster, which needs 2 of its 3 control planes; start another one first, or switch the " +
      "whole site off with `npx croft power off --stack STACK`",
    "hosts.node3.state: stops Ceph, which tolerates only one host down at a time; start the other one first",
  ]);
});

test("a new host key changes only the access to its host", async () => {
  const { added, removed, changed } = await changeOf("lab", ({ hosts }) => {
    hosts["node3"]!["hostKey"] = hostKey("reinstalled");
  });
  expect([added, removed, loud(changed)]).toEqual([[], [], {}]);
});
