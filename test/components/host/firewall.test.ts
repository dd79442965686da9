/**
 * What a host that faces the internet accepts. That nft loads these rules, and that they hold, is
 * tested on machines.
 */
import { expect, test } from "vitest";
import { renderFirewall } from "#components/host/firewall";
import { planHost } from "#components/host/plan";
import { layers } from "#components/layers";
import { apiForWorkstation } from "#components/common/api-endpoint";
import type { Host, Site } from "#inventory/site";
import { everyArtifact } from "../../support/artifacts";
import { datacentreOf } from "../../support/datacentre";
import { ancestors } from "../../support/graph";
import { golden } from "../../support/golden";
import { record } from "../../support/record";
import { smallSite } from "../../support/site";
import { siteOf, stackDocument } from "../../support/stacks";

const exposing = (...names: readonly string[]) => {
  const site = smallSite();
  const hosts = site.hosts.map((host): Host =>
    names.includes(host.name) ? { ...host, facing: "internet" } : host,
  );
  return { ...site, hosts };
};
const planOf = (site: ReturnType<typeof exposing>, name: string) =>
  planHost(
    layers,
    site,
    site.hosts.find((host) => host.name === name)!,
  ).firewall;

test("a host that faces home has no firewall", () =>
  expect(planOf(exposing("gate1"), "node1")).toBeUndefined());

// Broken by: opening every listener of a balancer, including the API's.
test("a balancer accepts SSH, the mesh and the exposed releases, but not the API", () =>
  expect(planOf(exposing("gate1"), "gate1")).toEqual({
    inside: ["lo", "wg0", "cni0", "flannel.1", "flannel-v6.1"],
    networks: ["10.9.8.0/24", "10.40.0.0/16", "10.41.0.0/16"],
    tcp: [80, 2211],
    udp: [68, 546, 51999],
  }));

test("a control plane accepts SSH and the mesh", () =>
  expect(planOf(exposing("node1"), "node1")).toMatchObject({ tcp: [2221], udp: [68, 546, 51999] }));

test("with two carriers, both are accepted", () => {
  const site = exposing("node1");
  const both = { ...site, mesh: { ...site.mesh, carriers: ["wireguard", "tinc"] as const } };
  expect(planOf(both, "node1")).toMatchObject({
    inside: ["lo", "wg0", "tinc0", "cni0", "flannel.1", "flannel-v6.1"],
    tcp: [2221, both.mesh.tincPort],
    udp: [68, 546, both.mesh.tincPort, 51999],
  });
});

test("the rules of gate1", () =>
  expect(renderFirewall(planOf(exposing("gate1"), "gate1")!)).toBe(golden("host/gate1.firewall")));

// Broken by: accepting packets for other hosts first, which a host that forwards then delivers.
test("packets from outside to the mesh network are dropped, in IPv4 and IPv6, also without a cluster", () => {
  const { kubernetes, ...without } = exposing("gate1");
  expect(kubernetes).not.toBe(undefined);
  const rules = (network: string) => {
    const site = { ...without, mesh: { ...without.mesh, network } };
    return renderFirewall(planOf(site, "gate1")!).split("\n").slice(3, 6);
  };
  const passed = "\t\tfib daddr type != local accept";
  const inside = '\t\tiifname { "lo", "wg0", "cni0", "flannel.1", "flannel-v6.1" } accept';
  expect(rules("10.9.8.0/24")).toEqual([inside, "\t\tip daddr 10.9.8.0/24 drop", passed]);
  expect(rules("fd00::/64")).toEqual([inside, "\t\tip6 daddr fd00::/64 drop", passed]);
});

// Broken by: creating the firewall when the API already listens.
test("the firewall is up before the cluster is initialised", async () => {
  const site = exposing("node1");
  const { resources } = await record(
    () => void datacentreOf("small", { site, artifacts: everyArtifact() }),
  );
  const firewalls = resources.filter(({ type }) => type === "croft:host:Firewall");
  expect(firewalls.map(({ name }) => name)).toEqual(["gate1", "gate2", "node1", "node2"]);
  const before = ancestors(resources);
  const standing = [...before.keys()].filter((name) =>
    name.startsWith("croft:kubernetes:Cluster "),
  );
  expect(standing.map((name) => before.get(name)!.has("croft:host:Firewall node1"))).toEqual([
    true,
  ]);
});

const apiWorkstationUrl = (site: Site) => apiForWorkstation(site)?.server;

test("the workstation uses a control plane at home, or else one through the mesh", () => {
  const towers = siteOf(stackDocument("towers"));
  expect(apiWorkstationUrl(towers)).toBe("https://192.168.20.12:6443");
  const away = { ...towers, hosts: towers.hosts.map((h): Host => ({ ...h, facing: "internet" })) };
  expect(apiWorkstationUrl(away)).toBe("https://10.69.0.12:6443");
  const six = { ...away, hosts: away.hosts.map((h) => ({ ...h, meshAddress: "fd00:69::12" })) };
  expect(apiWorkstationUrl(six)).toBe("https://[fd00:69::12]:6443");
});

const twoBalancers = (first: Partial<Host>, second: Partial<Host> = {}): Site => {
  const site = smallSite();
  const [host, two, ...others] = site.hosts;
  return { ...site, hosts: [{ ...host!, ...first }, { ...two!, ...second }, ...others] };
};
const gate = smallSite().hosts[0]!;

// The workstation uses the nearest one. Broken by: always taking the first.
test.each<[string, Partial<Host>, string]>([
  ["declared offline", { state: "offline" }, "192.0.2.12"],
  ["behind a jump host", { jump: gate }, "192.0.2.12"],
  ["facing the internet", { facing: "internet" }, "192.0.2.12"],
  ["available", {}, "192.0.2.11"],
])("the API's address if the first balancer is %s", (_, first, expectedHost) =>
  expect(apiWorkstationUrl(twoBalancers(first))).toBe(`https://${expectedHost}:6443`),
);

// Broken by: a mesh address, which only members of the mesh can reach, or an address without a name
// from the certificate.
test.each<[string, Partial<Host>]>([
  ["is offline", { state: "offline" }],
  ["faces the internet too", { facing: "internet" }],
])(
  "if the other balancer faces the internet and the first %s, the workstation uses a control plane at home",
  (_, first) =>
    expect(apiForWorkstation(twoBalancers(first, { facing: "internet" }))).toEqual({
      server: "https://192.0.2.21:6443",
      serverName: "api.small.internal",
    }),
);

// Broken by: an address that the workstation cannot connect to, because SSH itself needs a jump
// host there.
test.each<[string, Partial<Host>, Partial<Host>, string]>([
  ["both control planes are behind a jump host", { jump: gate }, { jump: gate }, "10.9.8.11"],
  ["one control plane is behind a jump host", { jump: gate }, {}, "192.0.2.22"],
  [
    "one is behind a jump host and the other offline",
    { jump: gate },
    { state: "offline" },
    "10.9.8.11",
  ],
])("the API behind balancers on the internet, if %s", (_, first, second, expectedHost) => {
  const [host, two, node1, node2] = smallSite().hosts;
  const balancers = [host!, two!].map((host): Host => ({ ...host, facing: "internet" }));
  const site = smallSite({
    hosts: [...balancers, { ...node1!, ...first }, { ...node2!, ...second }],
  });
  expect(apiWorkstationUrl(site)).toBe(`https://${expectedHost}:6443`);
});

// Broken by: the address at home, which only the jump host can reach.
test("a control plane that is only reached through a jump host serves the workstation through the mesh", () => {
  const [host, , node1] = smallSite().hosts;
  const jump: Host = { ...host!, roles: [] };
  const site = smallSite({ hosts: [jump, { ...node1!, jump, behind: "home" }] });
  expect(apiForWorkstation(site)).toEqual({ server: "https://10.9.8.21:6443" });
});

test("a balancer at home is skipped if it is behind a jump host", () =>
  expect(apiWorkstationUrl(twoBalancers({ facing: "internet" }, { jump: gate }))).toBe(
    "https://192.0.2.21:6443",
  ));

test("if all hosts face the internet, the workstation uses the mesh", () => {
  const site = smallSite();
  const hosts = site.hosts.map((host): Host => ({ ...host, facing: "internet" }));
  expect(apiForWorkstation({ ...site, hosts })).toEqual({ server: "https://10.9.8.11:6443" });
});

test("if all balancers are offline, the first one's address stays", () => {
  const off = { state: "offline" } as const;
  expect(apiWorkstationUrl(twoBalancers(off, off))).toBe("https://192.0.2.11:6443");
});

// Broken by: writing an IPv6 address into a URL without brackets.
test.each([
  [{ address: "2001:db8::11" }, "https://[2001:db8::11]:6443"],
  [{ address: "gate.lan" }, "https://gate.lan:6443"],
])("the URL of the API at %j", (first, url) =>
  expect(apiWorkstationUrl(twoBalancers(first))).toBe(url),
);

test("with `firewall`, a balancer at home closes only its private ports, and one that faces the internet keeps its rules", () => {
  const site = smallSite({ firewall: true });
  const { firewall, homeFirewall } = planHost(
    layers,
    site,
    site.hosts.find(({ name }) => name === "gate1")!,
  );
  expect([firewall, homeFirewall]).toMatchObject([
    undefined,
    { privatePorts: [6443], hasVxlan: false },
  ]);
  expect(planOf({ ...exposing("gate1"), firewall: true }, "gate1")).toEqual(
    planOf(exposing("gate1"), "gate1"),
  );
});
