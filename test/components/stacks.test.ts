/**
 * The graphs of the project's own inventories do not depend on the order of hosts, and one more
 * host changes only what has to know it. This covers hosts, mesh and balancers; the layers above
 * have their own files.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { accessesIn } from "../../provider/address-book";
import { loadKinds } from "../../provider/kinds/registry";
import { ancestors, canonical, difference } from "../support/graph";
import type { Recorded } from "../support/record";
import {
  type Document,
  inventories,
  labWithWorker,
  recordingOf,
  stackDocument,
  hostKey,
} from "../support/stacks";

const graphOf = async (document: Document) => (await recordingOf(document)).resources;

const base = ["ManagedHost", "Mesh", "WireguardMesh", "LoadBalancer"];
const ours = (resources: readonly Recorded[]) =>
  resources.filter((r) => base.some((component) => r.parent.includes(`:${component} `)));

test.each(inventories)("the graph of %s has no cycles", async (name) => {
  const resources = await graphOf(stackDocument(name));
  expect(ancestors(resources).size).toBe(resources.length);
});

// Broken by: an optional input. The provider refuses a resource that lacks one, and the mocks do
// not.
test.each(inventories)("each resource of %s has exactly the inputs of its kind", async (name) => {
  const kinds = await loadKinds();
  for (const { type, inputs } of await graphOf(stackDocument(name))) {
    const kind = kinds.get(type);
    const required = (of: object) =>
      Object.keys(of)
        .filter((key) => !kind?.optional?.includes(key))
        .sort();
    if (kind) expect(required(inputs), type).toEqual(required(kind.onChange));
  }
});

// Broken by: an undefined output, about which the engine warns in every run.
test.each([
  ["lab", ["kubeconfig", "page", "roaming"]],
  ["trio", ["dns", "kubeconfig", "pages", "roaming", "webAuthority"]],
])("the outputs of %s are exactly %j", async (name, outputs) => {
  const found = await recordingOf(stackDocument(name));
  expect(Object.keys(found.outputs).sort()).toEqual(outputs);
  expect(found.secretOutputs).toContain("kubeconfig");
});

// Broken by: naming anything after its position, or leaving hosts in the order in which they are
// written.
test("the order of an inventory's hosts changes nothing", async () => {
  const document = stackDocument("lab");
  const expected = canonical(await graphOf(document));
  await fc.assert(
    fc.asyncProperty(
      fc.shuffledSubarray(Object.keys(document.hosts), { minLength: 4 }),
      async (order) => {
        const hosts = Object.fromEntries(order.map((name) => [name, document.hosts[name]!]));
        expect(canonical(await graphOf({ ...document, hosts }))).toEqual(expected);
      },
    ),
    { numRuns: 5 },
  );
});

// Broken by: keeping all peers or all servers in one resource, which would change as a whole on
// every host.
test("one more worker adds its own resources and changes only those that name it", async () => {
  const others = ["gate", "node1", "node2", "node3"];
  const found = difference(
    ours(await graphOf(stackDocument("lab"))),
    ours(await graphOf(labWithWorker())),
  );
  expect(found).toEqual({
    added: [
      "croft:host:File mesh-node4",
      "croft:host:File node4-hosts",
      "croft:host:Files node4",
      "croft:host:Firewall node4",
      "croft:host:Kernel node4",
      "croft:host:Machine node4",
      "croft:host:NoSwap node4",
      "croft:host:Packages node4",
      "croft:host:Service node4",
      "croft:host:Service node4.firewall",
      "croft:loadbalancer:Server balancer-gate.release-visits.node4",
      "croft:mesh:MeshInterface mesh-node4",
      "croft:mesh:MeshPeer mesh-node4",
      "croft:mesh:MeshRoutes mesh-node4",
      "tls:index/privateKey:PrivateKey mesh-node4",
    ],
    removed: [],
    changed: {
      "croft:host:File gate-hosts": ["content"],
      "croft:host:File node1-hosts": ["content"],
      "croft:host:File node2-hosts": ["content"],
      "croft:host:File node3-hosts": ["content"],
      // The new host has to know all existing members.
      ...Object.fromEntries(
        [...others, "laptop"].map((h) => [`croft:mesh:MeshPeer mesh-${h}`, ["hosts.node4"]]),
      ),
      // Peers that a host may have and must wait for: silent inputs, so no preview shows them.
      ...Object.fromEntries(others.map((h) => [`croft:mesh:MeshInterface mesh-${h}`, ["peers"]])),
      ...Object.fromEntries(others.map((h) => [`croft:mesh:MeshRoutes mesh-${h}`, ["peers"]])),
      "croft:loadbalancer:Configuration balancer-gate": ["servers"],
      "croft:mesh:MeshHandover mesh": ["members"],
    },
    edges: {
      ...Object.fromEntries(
        others.map((h) => [
          `croft:mesh:MeshInterface mesh-${h}`,
          ["+ tls:index/privateKey:PrivateKey mesh-node4"],
        ]),
      ),
      ...Object.fromEntries(
        [...others, "laptop"].map((h) => [
          `croft:mesh:MeshPeer mesh-${h}`,
          ["+ croft:mesh:MeshInterface mesh-node4"],
        ]),
      ),
    },
  });
});

// Broken by: one more resource for each of its files, packages or peers. The largest benchmarked
// site has 200 such hosts.
test("one more host without a role adds thirteen resources", async () => {
  const before = stackDocument("small");
  const after = stackDocument("small");
  after.hosts["three"] = {
    class: "machine",
    address: "192.168.60.13",
    mesh: "10.60.0.13",
    hostKey: hostKey("three"),
  };
  const { added } = difference(await graphOf(before), await graphOf(after));
  expect(added).toHaveLength(13);
});

// Broken by: using a host's address on the local network for anything but reaching it.
test("a host with another local address keeps its resources", async () => {
  const before = stackDocument("lab");
  const after = stackDocument("lab");
  after.hosts["node2"]!["address"] = "10.77.0.99";
  const { added, removed, changed } = difference(
    ours(await graphOf(before)),
    ours(await graphOf(after)),
  );
  expect([added, removed]).toEqual([[], []]);
  const others = Object.entries(changed).filter(
    ([, inputs]) => !["access", "members"].includes(inputs.join()),
  );
  expect(others).toEqual([
    [
      "croft:mesh:MeshPeer mesh-node2",
      ["gate", "node1", "node3"].map((h) => `hosts.${h}.endpoint`),
    ],
  ]);
});

/** The first address of the API in a host's own /etc/hosts. */
const apiLine = (resources: readonly Recorded[], host: string, site: string) =>
  /^(\S+)\tapi\./m.exec(
    String(
      resources.find((r) => r.type === "croft:host:File" && r.name === `${host}-hosts`)?.inputs[
        "content"
      ],
    ),
  )?.[1] ?? `no API on ${host} of ${site}`;

// Broken by: making all hosts use one control plane, whose loss would then stop the other two.
test("without a balancer of the API, each control plane uses its own, so any one of them may go down", async () => {
  for (const [name, hosts] of [
    ["trio", { pc1: "10.68.0.11", pc2: "10.68.0.12", pc3: "10.68.0.13" }],
    ["towers", { a8: "10.69.0.12", edge: "10.69.0.20", i7: "10.69.0.11" }],
  ] as const) {
    const resources = await graphOf(stackDocument(name));
    expect(resources.filter((r) => r.name.includes(".api."))).toEqual([]);
    for (const [host, address] of Object.entries(hosts))
      expect(apiLine(resources, host, name)).toBe(address);
  }
});

// Broken by: a worker that the server cannot reach, or its API open to everybody.
test("towers: the hosting provider's server passes ports 80 and 443 home through the mesh, and nothing else", async () => {
  const { resources, lookUp } = await recordingOf(stackDocument("towers"));
  const servers = resources.filter((r) => r.type === "croft:loadbalancer:Server");
  expect(servers.map((r) => `${r.name} ${r.inputs["address"]}:${r.inputs["port"]}`).sort()).toEqual(
    [
      // For the mesh alone: the firewall below does not open the port.
      "balancer-edge.objects.a8 10.69.0.12:7480",
      "balancer-edge.objects.i7 10.69.0.11:7480",
      "balancer-edge.web.a8 10.69.0.12:80",
      "balancer-edge.web.i7 10.69.0.11:80",
      "balancer-edge.web.tls.a8 10.69.0.12:443",
      "balancer-edge.web.tls.i7 10.69.0.11:443",
    ],
  );
  const { rules } = lookUp("croft:host:Firewall", "edge").inputs;
  expect(rules).toContain("tcp dport { 22, 80, 443, 655 } accept");
  expect(JSON.stringify(lookUp("kubernetes:apps/v1:DaemonSet", "web").inputs)).toContain(
    "proxyprotocol.trustedips=10.69.0.20",
  );
});

test("towers: the hosting provider's server is a control plane without workloads or OSDs", async () => {
  const resources = await graphOf(stackDocument("towers"));
  const edge = resources.find(
    (r) => r.type === "croft:kubernetes:ControlPlane" && r.name.endsWith("-edge"),
  );
  expect(edge?.inputs).toMatchObject({
    taints: ["exposed=internet:NoSchedule", "node-role.kubernetes.io/control-plane:NoSchedule"],
    labels: { "topology.kubernetes.io/zone": "provider" },
  });
  const osds = resources.filter((r) => r.type === "croft:storage:CephOsd");
  expect(osds).toHaveLength(12);
  expect(osds.filter((r) => JSON.stringify(r.inputs["access"]).includes("edge"))).toEqual([]);
});

// Broken by: building an access from anything but the host, which loses its jump host.
test("maas: every resource reaches the machines behind the rack through the rack", async () => {
  const resources = await graphOf(stackDocument("maas"));
  const seen = new Map<string, Set<unknown>>();
  for (const { inputs } of resources)
    for (const { host, jump } of accessesIn(inputs))
      seen.set(host, (seen.get(host) ?? new Set()).add(jump?.host));
  expect(Object.fromEntries([...seen].map(([host, ways]) => [host, [...ways]]))).toEqual({
    zotac: [undefined],
    opti1: ["zotac"],
    opti2: ["zotac"],
    opti3: ["zotac"],
  });
});
