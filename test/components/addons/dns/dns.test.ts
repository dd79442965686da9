/**
 * Which hosts serve DNS, for which names, and in which order they are set up. What dnsmasq and
 * CoreDNS make of it is tested in the lab.
 */
import { expect, test } from "vitest";
import { planDns } from "#components/addons/dns/plan";
import { renderDnsmasq, renderDnsUnit } from "#components/addons/dns/render";
import { forwardedTo } from "#components/addons/dns/forwarding";
import { planCluster } from "#components/kubernetes/plan";
import type { Host, Site } from "#inventory/site";
import { ancestors, difference } from "#test/support/graph";
import { host, nodes, smallSite } from "#test/support/site";
import { recordingOf, stackDocument } from "#test/support/stacks";

const release = { namespace: "web", chart: "charts/visits", values: {}, pages: [] };
const wiki = { ...release, name: "wiki", pages: [{ name: "wiki", service: "http", port: 80 }] };
const siteWith = (changes: Partial<Site>) =>
  smallSite({
    dns: { upstream: [] },
    web: { domain: "example.org" },
    releases: [wiki],
    ...changes,
  });
const recordsOf = (changes: Partial<Site>) =>
  planDns(siteWith(changes))!.records.map(
    ({ name, addresses }) => `${name} ${addresses.join(" ")}`,
  );

const kubernetes = smallSite().kubernetes!;
const gate = host("z", 11, ["load-balancer"]);
const away: Host = { ...gate, facing: "internet" };
const off: Host = { ...gate, state: "offline" };

test.each<[string, Host[], string[]]>([
  [
    "balancers, then control planes",
    [host("a", 5, ["worker"]), ...nodes("b", "c"), gate],
    ["z", "b"],
  ],
  ["none that faces the internet", [...nodes("a"), away], ["a"]],
  ["none at a public address", [...nodes("a"), { ...gate, address: "93.184.216.34" }], ["a"]],
  ["also one that is off", [...nodes("a", "b"), off], ["z", "a"]],
])("servers: %s", (_, hosts, expected) =>
  expect(planDns(siteWith({ hosts }))!.servers.map(({ name }) => name)).toEqual(expected),
);

test("machines are known by their addresses at home, if the inventory has them", () => {
  const hosts = [
    ...nodes("a"),
    { ...host("b", 5, []), address: "home.example.org", ssh: "192.168.1.6" },
    { ...host("c", 6, []), address: "c.lan" },
  ];
  expect(recordsOf({ hosts, neighbours: [{ name: "nas", address: "192.0.2.7" }] })).toEqual([
    "a.small.internal 192.0.2.21",
    "b.small.internal 192.168.1.6",
    "nas.small.internal 192.0.2.7",
    "wiki.example.org 192.0.2.21",
  ]);
});

test("a release with an address has its name, unless its web app has", () => {
  const releases = [
    { ...wiki, address: "192.0.2.240" },
    { ...release, name: "mqtt", address: "192.0.2.241" },
  ];
  expect(recordsOf({ hosts: nodes("a"), domain: "example.org", releases })).toEqual([
    "a.example.org 192.0.2.21",
    "mqtt.example.org 192.0.2.241",
    "wiki.example.org 192.0.2.21",
  ]);
});

test("a web app outside the cluster is found through the balancers", () => {
  const pages = [{ name: "files", url: "http://192.0.2.7:5000", from: "home" } as const];
  expect(recordsOf({ web: { domain: "example.org", pages } })).toContain(
    "files.example.org 192.0.2.11 192.0.2.12",
  );
});

const tainted = { ...host("b", 5, ["worker"]), taints: ["gpu:NoSchedule"] };

test.each<[string, Partial<Site>, string]>([
  ["both balancers", {}, "192.0.2.11 192.0.2.12"],
  ["the virtual IP", { kubernetes: { ...kubernetes, address: "192.0.2.9" } }, "192.0.2.9"],
  [
    "workers with Traefik, not the internet",
    { hosts: [...nodes("a"), tainted, away] },
    "192.0.2.21",
  ],
  ["no host that is off", { hosts: [...nodes("a"), off] }, "192.0.2.21"],
])("a web app's name resolves to %s", (_, changes, expected) =>
  expect(recordsOf(changes).at(-1)).toBe(`wiki.example.org ${expected}`),
);

test("named hosts and upstreams replace Croft's choice and the router", () => {
  const plan = planDns(siteWith({ dns: { hosts: ["node2"], upstream: ["192.0.2.53"] } }))!;
  const lines = plan.servers.flatMap((server) =>
    renderDnsmasq(plan, server).match(/^\S+=[\d]+\..*/gm),
  );
  expect(lines).toEqual([
    "listen-address=192.0.2.22",
    "listen-address=10.9.8.22",
    "server=192.0.2.53",
  ]);
  expect(renderDnsUnit(plan)).toContain("\nExecStart=/usr/sbin/dnsmasq ");
});

test("CoreDNS queries the servers for the site's domains only, and the owner's Corefile stays", () => {
  const { corefile } = planCluster(siteWith({}))!;
  for (const domain of ["small.internal", "example.org"])
    expect(forwardedTo(corefile, domain)).toEqual(["10.9.8.11", "10.9.8.12"]);
  expect(forwardedTo(corefile, "example.net")).toEqual(["/etc/resolv.conf"]);
  const own = siteWith({ kubernetes: { ...kubernetes, corefile: "mine" } });
  expect(planCluster(own)!.corefile).toBe("mine");
});

test("`dns` changes two hosts, one after another, and then CoreDNS", async () => {
  const before = await recordingOf(stackDocument("lab"));
  const { resources } = await recordingOf({ ...stackDocument("lab"), dns: {} });
  const [first, second] = ["croft:host:Service dns-gate", "croft:host:Service dns-node1"];
  const cluster = "croft:kubernetes:Cluster kubernetes";
  const { added, changed } = difference(before.resources, resources);
  expect(added).toEqual([
    "croft:dns:NameServers dns",
    ...[first, second].flatMap((server) => [server, `${server}.peers`]),
  ]);
  expect(changed).toEqual({
    "croft:host:Files gate": ["files"],
    "croft:host:Files node1": ["files"],
    "croft:host:Service gate.firewall": ["unitText"],
    "croft:host:Service node1.firewall": ["unitText"],
    "croft:host:Firewall gate": ["rules"],
    "croft:host:Firewall node1": ["rules"],
    "croft:host:Packages gate": ["packages"],
    "croft:host:Packages node1": ["packages"],
    [cluster]: ["corefile"],
  });
  expect(ancestors(resources).get(second)).toContain(first);
  expect(ancestors(resources).get(cluster)).toContain(second);
});

test("a single host without a cluster answers alone", async () => {
  const { site, defaults, mesh, hosts } = stackDocument("lab");
  const classes = { gate: { architecture: "arm64" } };
  const { resources } = await recordingOf({
    site,
    defaults,
    mesh,
    classes,
    hosts: { gate: hosts["gate"]! },
    dns: {},
  });
  const servers = resources.filter(({ inputs }) => inputs["unit"] === "croft-dns.service");
  expect(servers.map(({ name }) => name)).toEqual(["dns-gate"]);
});
