/** One host: its plan, its files and its part of the graph. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { ManagedHost } from "#components/host/managed-host";
import { planHost } from "#components/host/plan";
import { renderChrony, renderHosts } from "#components/host/render";
import { layers } from "#components/layers";
import type { Host, Role, Site } from "#inventory/site";
import { golden } from "../../support/golden";
import { record } from "../../support/record";
import { host, smallSite } from "../../support/site";
import { siteOf, stackDocument } from "../../support/stacks";

const site = smallSite();
const [gate1, , node1] = site.hosts;

// Broken by: omitting a role's packages, which nothing else installs.
test("a host gets the packages of its roles, of the mesh's carriers, and for what it mounts", () => {
  const everywhere = [
    "ca-certificates",
    "chrony",
    "curl",
    "nftables",
    "wireguard-go",
    "wireguard-tools",
  ];
  const ofNode = [
    "conntrack",
    "dbus",
    "ebtables",
    "ethtool",
    "iptables",
    "kmod",
    "python3",
    "runc",
    "socat",
  ];
  const ofStorage = ["catatonit", "crun", "lvm2", "podman", "python3-rados"];
  const packagesOf = (of: Host, on = site) => planHost(layers, on, of).packages;
  const lab = siteOf(stackDocument("lab"));
  const [, labNode] = lab.hosts;
  expect(packagesOf(gate1!)).toEqual([...everywhere, "haproxy", "socat"].sort());
  expect(packagesOf(node1!)).toEqual([...everywhere, ...ofNode].sort());
  expect(packagesOf(labNode!, lab)).toEqual(
    [...everywhere, ...ofNode, ...ofStorage, "ceph-fuse", "python3-cephfs"].sort(),
  );
  expect(packagesOf({ ...labNode!, architecture: "arm64" }, lab)).not.toContain("ceph-fuse");
  const both = { ...site, mesh: { ...site.mesh, carriers: ["wireguard", "tinc"] as const } };
  expect(packagesOf(gate1!, both)).toContain("tinc");
});

// Broken by: writing the exclusion after podman has been unpacked.
test("podman's own CNI configuration is excluded on storage hosts, and only there", () => {
  const exclusion = "/etc/dpkg/dpkg.cfg.d/50-croft-podman";
  const files = (...roles: Role[]) => planHost(layers, site, host("h", 1, roles)).files;
  expect(files("worker", "storage")[exclusion]).toContain("path-exclude=/etc/cni/net.d/");
  expect(files("worker")[exclusion]).toBeUndefined();
});

// Broken by: a syntax error, which makes needrestart exit; or a pattern that the name of a unit
// does not match.
test("needrestart leaves Croft's own work alone, the mesh, haproxy and Ceph's daemons", () => {
  const { files } = planHost(layers, site, host("h", 1, ["load-balancer", "storage"]));
  const settings = Object.entries(files).filter(([path]) => path.startsWith("/etc/needrestart/"));
  // As needrestart 3.6 does it: the first pattern in order decides, and without any the unit is
  // restarted.
  const perl = `our %nrconf = (override_rc => { qr(^dbus) => 0 }); for (@ARGV) { eval $_; die $@ if $@; }
    for my $unit ("croft-3fa9-12.service", "ceph-3fa9\\@osd.1.service", "haproxy.service", "wg-quick\\@wg0.service",
      "wg-quick\\@own.service", "ssh.service") {
      my ($re) = grep { $unit =~ /$_/ } sort keys %{$nrconf{override_rc}};
      print defined $re ? $nrconf{override_rc}->{$re} : 1;
    }`;
  const args = ["-Mstrict", "-e", perl, ...settings.map(([, text]) => text)];
  expect(execFileSync("perl", args, { encoding: "utf8" })).toBe("000011");
});

test.each([
  [["load-balancer"], 384],
  [["worker"], 768],
  [["control-plane"], 1700],
  [["control-plane", "worker"], 2212],
  [["control-plane", "worker", "storage"], 3236],
] as const)("the roles %j need %i MiB", (roles, memory) =>
  expect(planHost(layers, site, host("h", 1, roles)).minimumMemoryMiB).toBe(memory),
);

test("/etc/hosts of node1", () =>
  expect(renderHosts(planHost(layers, site, node1!).names)).toBe(golden("host/node1.hosts")));

// Broken by: forwarding on cluster nodes only, so that any other relay drops the packets; or
// preparing only one host.
test("every host that could be the mesh's relay forwards the mesh's IP version, and no other host does", () => {
  const [, gate2, , node2] = site.hosts;
  const hidden: Host = { ...host("nas", 31, ["storage"]), behind: "home" };
  const parameters = (of: Host, behind = [hidden], network = "10.9.8.0/24") => {
    const hosts = [gate1!, { ...gate2!, state: "offline" as const }, ...behind];
    return planHost(layers, smallSite({ hosts, mesh: { ...site.mesh, network } }), of).parameters;
  };
  expect(parameters(gate1!)).toEqual({ "net.ipv4.ip_forward": "1" });
  expect(parameters(gate2!)).toEqual({ "net.ipv4.ip_forward": "1" });
  expect(parameters(hidden)).toEqual({});
  expect(parameters(gate1!, [node2!])).toEqual({});
  expect(Object.keys(parameters(gate1!, [hidden], "fd00::/64"))).toEqual([
    "net.ipv6.conf.all.forwarding",
    "net.ipv6.conf.default.forwarding",
  ]);
});

// Broken by: omitting these, which kubeadm's preflight checks require, or setting them where pods
// have no IPv6.
test("a node enables and forwards IPv6 only if its pods use it", () => {
  const forwarding = (of: Site) =>
    Object.keys(planHost(layers, of, node1!).parameters).filter((name) => name.includes("ipv6"));
  const kubernetes = { ...site.kubernetes!, podNetwork: "fd40::/56", serviceNetwork: "fd41::/112" };
  expect(forwarding(site)).toEqual([]);
  expect(forwarding(smallSite({ kubernetes }))).toEqual([
    "net.ipv6.conf.all.forwarding",
    "net.ipv6.conf.default.forwarding",
    "net.ipv6.conf.all.disable_ipv6",
    "net.ipv6.conf.default.disable_ipv6",
  ]);
});

/** Addresses of the API in a host's own /etc/hosts, in order. */
const api = (of: Site, on: Host) =>
  planHost(layers, of, on).names.flatMap(({ address, names }) =>
    names.includes("api.small.internal") ? [address] : [],
  );

// Broken by: naming only the first balancer, whose loss would stop every kubelet.
test("every host knows all balancers, and not all hosts try the same one first", () => {
  const hosts = [...site.hosts, ...[1, 2, 3, 4].map((n) => host(`w${n}`, 30 + n, ["worker"]))];
  const orders = hosts.map((on) => api(smallSite({ hosts }), on));
  for (const order of orders) expect([...order].sort()).toEqual(["10.9.8.11", "10.9.8.12"]);
  expect(new Set(orders.map(([first]) => first)).size).toBe(2);
});

// Broken by: deriving the order from positions.
test("one more balancer does not change the order of the others", () => {
  const larger = smallSite({ hosts: [host("gate0", 10, ["load-balancer"]), ...site.hosts] });
  for (const on of site.hosts)
    expect(api(larger, on).filter((address) => address !== "10.9.8.10")).toEqual(api(site, on));
});

// Broken by: sending the nodes at home through the internet, so that they lose the API when their
// internet connection is down.
test("balancers on the internet do not stand between nodes at home and their API", () => {
  const facing = (away: readonly string[]) =>
    smallSite({
      hosts: site.hosts.map((host) =>
        away.includes(host.name) ? { ...host, facing: "internet" } : host,
      ),
    });
  const addresses = (...away: readonly string[]) => api(facing(away), node1!).sort();
  expect(addresses("gate1", "gate2")).toEqual(["10.9.8.21", "10.9.8.22"]);
  expect(addresses("gate1")).toEqual(["10.9.8.11", "10.9.8.12"]);
  expect(addresses("gate1", "gate2", "node1", "node2")).toEqual(["10.9.8.11", "10.9.8.12"]);
});

// Broken by: listing only the control plane itself, which then could not join: its own API is not
// up before that.
test("without a balancer, a control plane tries its own API first, then the others", () => {
  const hosts = site.hosts.slice(2);
  expect(api(smallSite({ hosts }), hosts[1]!)).toEqual(["10.9.8.22", "10.9.8.21"]);
});

test("without a cluster, there is no name for its API", () => {
  const { kubernetes, ...without } = site;
  expect(kubernetes).not.toBe(undefined);
  expect(planHost(layers, without, gate1!).names.flatMap((line) => line.names)).toEqual([
    "gate1",
    "gate2",
    "node1",
    "node2",
  ]);
});

test("chrony.conf", () => expect(renderChrony(site.timeServers)).toBe(golden("host/chrony.conf")));

test("children of a node and of a balancer, with their dependencies", async () => {
  const children = async (n: number) => {
    const of = site.hosts[n]!;
    const { resources } = await record(() => void new ManagedHost(of.name, { site, host: of }));
    return Object.fromEntries(
      resources.slice(1).map((r) => [`${r.type} ${r.name}`, r.dependsOn.join(", ")]),
    );
  };
  expect(await children(0)).toEqual({
    "croft:host:Machine gate1": "",
    "croft:host:Files gate1": "croft:host:Machine gate1",
    "croft:host:Packages gate1": "croft:host:Files gate1",
    "croft:host:File gate1-hosts": "croft:host:Machine gate1",
    "croft:host:Service gate1": "croft:host:Packages gate1",
    "croft:host:Firewall gate1": "croft:host:Packages gate1",
    "croft:host:Service gate1.firewall": "croft:host:Firewall gate1",
  });
  expect(await children(2)).toEqual({
    "croft:host:Machine node1": "",
    "croft:host:Files node1": "croft:host:Machine node1",
    "croft:host:Packages node1": "croft:host:Files node1",
    "croft:host:File node1-hosts": "croft:host:Machine node1",
    "croft:host:Service node1": "croft:host:Packages node1",
    "croft:host:Firewall node1": "croft:host:Packages node1",
    "croft:host:Service node1.firewall": "croft:host:Firewall node1",
    "croft:host:Kernel node1": "croft:host:Packages node1",
    "croft:host:NoSwap node1": "croft:host:Packages node1",
  });
});

test("all resources of an offline host are marked offline", async () => {
  const away = { ...node1!, state: "offline" as const };
  const { resources } = await record(() => void new ManagedHost("node1", { site, host: away }));
  const accesses = resources.slice(1).map((r) => r.inputs["access"] as { offline?: boolean });
  expect(accesses.map((access) => access.offline)).toEqual(accesses.map(() => true));
});

test("hosts know each other and the neighbours by short names, and with a domain by full ones first", () => {
  const neighbours = [{ name: "nas", address: "192.0.2.5" }];
  const lines = (of: Site) => renderHosts(planHost(layers, of, of.hosts[0]!).names).split("\n");
  expect(lines(smallSite({ neighbours }))).toEqual(
    expect.arrayContaining(["10.9.8.21\tnode1", "192.0.2.5\tnas"]),
  );
  expect(lines(smallSite({ neighbours, domain: "home.internal" }))).toEqual(
    expect.arrayContaining([
      "10.9.8.21\tnode1.home.internal node1",
      "192.0.2.5\tnas.home.internal nas",
    ]),
  );
});
