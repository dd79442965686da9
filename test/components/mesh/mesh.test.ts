/** The mesh's part of the graph. */
import { ComponentResource } from "@pulumi/pulumi";
import { expect, test } from "vitest";
import { ManagedHost } from "#components/host/managed-host";
import { Mesh } from "#components/mesh/mesh";
import type { Carrier } from "#components/mesh/schema";
import type { Host, Site } from "#inventory/site";
import { ancestors, difference } from "../../support/graph";
import { type Recording, record } from "../../support/record";
import { smallSite, withCarriers } from "../../support/site";

const meshOf = (site: Site) => {
  const hosts = Object.fromEntries(
    site.hosts.map((h) => [h.name, new ManagedHost(h.name, { site, host: h })]),
  );
  return new Mesh("mesh", { site, hosts });
};

/** Names of the changed inputs by resource type. */
const changedTypes = ({ changed }: { changed: Record<string, string[]> }) =>
  Object.fromEntries(
    Object.entries(changed)
      .map(([label, inputs]) => [label.split(" ")[0]!, inputs] as const)
      .sort(),
  );

const childrenOf = ({ resources }: Recording, parent: string) =>
  resources
    .filter((r) => r.parent === parent)
    .map((r) => `${r.type} ${r.name}`)
    .sort();

test("children of a mesh with both carriers", async () => {
  const site = withCarriers("tinc", "wireguard");
  const recording = await record(() => void meshOf({ ...site, hosts: site.hosts.slice(2) }));
  expect(childrenOf(recording, "croft:mesh:Mesh mesh")).toEqual([
    "croft:mesh:MeshHandover mesh",
    "croft:mesh:MeshRoutes mesh-node1",
    "croft:mesh:MeshRoutes mesh-node2",
    "croft:mesh:TincMesh tinc",
    "croft:mesh:WireguardMesh mesh",
  ]);
  expect(childrenOf(recording, "croft:mesh:TincMesh tinc")).toEqual([
    "croft:mesh:TincNode tinc-node1",
    "croft:mesh:TincNode tinc-node2",
    "croft:mesh:TincPeer tinc-laptop",
    "croft:mesh:TincPeer tinc-node1",
    "croft:mesh:TincPeer tinc-node2",
    "tls:index/privateKey:PrivateKey tinc-laptop",
    "tls:index/privateKey:PrivateKey tinc-node1",
    "tls:index/privateKey:PrivateKey tinc-node2",
  ]);
  const { inputs } = recording.lookUp("croft:mesh:MeshRoutes", "mesh-node1");
  expect([inputs["carriers"], inputs["peers"], inputs["roaming"]]).toEqual([
    ["tinc0", "wg0"],
    { node2: "10.9.8.22" },
    ["10.9.8.200"],
  ]);
});

// Broken by: routes that do not wait for both ends of their pairs, and so wait for a handshake in
// vain.
test("a host changes carriers after both ends of each of its pairs know each other", async () => {
  const { resources } = await record(() => void meshOf(withCarriers("wireguard", "tinc")));
  const before = ancestors(resources).get("croft:mesh:MeshRoutes mesh-node1")!;
  const peers = resources.filter(({ type }) => /Peer$/.test(type));
  expect(peers.length).toBe(2 * (4 + 1));
  expect(peers.filter((r) => !before.has(`${r.type} ${r.name}`))).toEqual([]);
  expect(before.has("croft:mesh:MeshHandover mesh")).toBe(true);
});

// Broken by: naming one carrier's resources after the other, or replacing the routes when the kind
// of mesh changes.
test("migrating from tinc to WireGuard replaces no resource of a carrier that stays", async () => {
  const graph = async (...carriers: Carrier[]) =>
    (await record(() => void meshOf(withCarriers(...carriers)))).resources;
  const [tinc, both, wireguard] = [
    await graph("tinc"),
    await graph("wireguard", "tinc"),
    await graph("wireguard"),
  ];
  const joining = difference(tinc, both);
  expect(joining.removed).toEqual([]);
  expect(joining.added.filter((r) => !/ mesh(-|$)/.test(r))).toEqual([]);
  expect(changedTypes(joining)).toEqual({
    "croft:host:Firewall": ["rules"],
    "croft:host:Packages": ["packages"],
    "croft:mesh:MeshHandover": ["carriers"],
    "croft:mesh:MeshRoutes": ["atBoot", "carriers"],
    // For the laptop, which may use the other carrier from now on.
    "croft:mesh:TincPeer": ["gate1", "gate2", "node1", "node2"].flatMap((host) =>
      ["down", "up"].map((end) => `hosts.${host}.files["hosts/laptop-${end}"]`),
    ),
  });
  const leaving = difference(both, wireguard);
  expect(leaving.added).toEqual([]);
  expect(leaving.removed.filter((r) => !/ tinc(-|$)/.test(r))).toEqual([]);
  expect(changedTypes(leaving)).toEqual({
    "croft:host:Firewall": ["rules"],
    "croft:host:Packages": ["packages"],
    "croft:mesh:MeshHandover": ["carriers"],
    "croft:mesh:MeshRoutes": ["atBoot", "carriers"],
  });
});

test("tinc's private keys travel as secrets", async () => {
  const recording = await record(() => ({ roamingTinc: meshOf(withCarriers("tinc")).roamingTinc }));
  const secrets = recording.resources.flatMap((r) => r.secrets.map((s) => `${r.type} ${s}`));
  expect([...new Set(secrets)]).toEqual(["croft:mesh:TincNode privateKey"]);
  expect(recording.secretOutputs).toEqual(["roamingTinc"]);
});

test("children of a mesh with WireGuard only", async () => {
  const site = smallSite({ hosts: smallSite().hosts.slice(2) });
  const recording = await record(() => void meshOf(site));
  expect(childrenOf(recording, "croft:mesh:Mesh mesh")).toEqual([
    "croft:mesh:MeshHandover mesh",
    "croft:mesh:MeshRoutes mesh-node1",
    "croft:mesh:MeshRoutes mesh-node2",
    "croft:mesh:WireguardMesh mesh",
  ]);
  expect(childrenOf(recording, "croft:mesh:WireguardMesh mesh")).toEqual([
    "croft:host:File mesh-node1",
    "croft:host:File mesh-node2",
    "croft:mesh:MeshInterface mesh-node1",
    "croft:mesh:MeshInterface mesh-node2",
    "croft:mesh:MeshPeer mesh-laptop",
    "croft:mesh:MeshPeer mesh-node1",
    "croft:mesh:MeshPeer mesh-node2",
    "tls:index/privateKey:PrivateKey mesh-laptop",
    "tls:index/privateKey:PrivateKey mesh-node1",
    "tls:index/privateKey:PrivateKey mesh-node2",
  ]);
});

/** Two nodes behind different routers, and two balancers that could relay between them. */
const apart = (first: Partial<Host> = {}): Site => {
  const [gate1, gate2, node1, node2] = smallSite().hosts;
  const hidden = [
    { ...node1!, behind: "home" },
    { ...node2!, behind: "office" },
  ];
  return smallSite({ hosts: [{ ...gate1!, ...first }, gate2!, ...hidden] });
};

// Broken by: resources that only the current relay has, since they would have to be deleted on a
// host that is switched off.
test("if the relay is declared offline, another host relays, and no resource is added or removed", async () => {
  const graph = (site: Site) => record(() => void meshOf(site));
  const [before, after] = [await graph(apart()), await graph(apart({ state: "offline" }))];
  const { added, removed } = difference(before.resources, after.resources);
  expect([added, removed]).toEqual([[], []]);
  expect(after.lookUp("croft:mesh:MeshPeer", "mesh-gate2").inputs["hosts"]).toMatchObject({
    node1: { allowedIps: ["10.9.8.12/32", "10.9.8.200/32", "10.9.8.22/32"] },
  });
});

// Broken by: routing through a relay that does not forward yet, as on a site that only now needs
// one.
test("the relay forwards before anybody sends it others' packets", async () => {
  const recording = await record(() => void meshOf(apart()));
  const before = ancestors(recording.resources).get("croft:mesh:MeshPeer mesh-gate1")!;
  expect(before.has("croft:host:Kernel gate1")).toBe(true);
  const { dependsOn } = recording.lookUp("croft:mesh:MeshPeer", "mesh-gate2");
  expect(dependsOn).not.toContain("croft:mesh:MeshInterface mesh-gate2");
});

// Broken by: waiting only for the two ends, whose packets have no route until the relay knows both.
test("what connects two hosts behind different routers also waits for their relay", async () => {
  const recording = await record(() => {
    const mesh = meshOf(apart());
    const between = (name: string, ...hosts: string[]) =>
      new ComponentResource("test:index:After", name, {}, { dependsOn: mesh.between(hosts) });
    between("apart", "node1", "node2");
    between("together", "node1", "gate2");
  });
  const waits = (name: string) =>
    recording.lookUp("test:index:After", name).dependsOn.includes("croft:mesh:MeshPeer mesh-gate1");
  expect([waits("apart"), waits("together")]).toEqual([true, false]);
  const { inputs } = recording.lookUp("croft:mesh:MeshPeer", "mesh-gate1");
  expect(inputs["hosts"]).toMatchObject({
    gate2: { allowedIps: ["10.9.8.11/32"] },
    node1: { allowedIps: ["10.9.8.11/32", "10.9.8.200/32", "10.9.8.22/32"] },
  });
});

// Broken by: dropping `pulumi.secret` around the derived key, which would print every private key
// in a preview.
test("the only secrets are the interfaces' configurations and that of the laptop", async () => {
  const recording = await record(() => ({ roaming: meshOf(smallSite()).roaming }));
  const mesh = recording.resources.filter((r) => r.parent === "croft:mesh:WireguardMesh mesh");
  const secrets = mesh.flatMap((r) => r.secrets.map((path) => `${r.type} ${r.name} ${path}`));
  expect(secrets.sort()).toEqual(
    ["gate1", "gate2", "node1", "node2"].map((h) => `croft:host:File mesh-${h} content`),
  );
  expect(recording.secretOutputs).toEqual(["roaming"]);
});

test("every other host knows a peer, by the public key of the peer's own interface", async () => {
  const recording = await record(() => void meshOf(smallSite()));
  const {
    interface: name,
    peer,
    hosts,
  } = recording.lookUp("croft:mesh:MeshPeer", "mesh-gate2").inputs;
  const { publicKey } = recording.lookUp("croft:mesh:MeshInterface", "mesh-gate2").inputs;
  expect([name, peer, Object.keys(hosts as object)]).toEqual([
    "wg0",
    "gate2",
    ["gate1", "node1", "node2"],
  ]);
  expect((hosts as Record<string, unknown>)["gate1"]).toEqual({
    access: {
      host: "gate1",
      address: "192.0.2.11",
      port: 2211,
      user: "croft",
      hostKey: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIgate1",
    },
    publicKey,
    endpoint: "192.0.2.12:51999",
    allowedIps: ["10.9.8.12/32"],
    keepaliveSeconds: 25,
  });
});
