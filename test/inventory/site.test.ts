import { describe, expect, test } from "vitest";
import { layers } from "../../components/layers";
import { readSite } from "../../inventory/read";
import type { Site } from "../../inventory/site";
import { base, type Edit, edited, hostKey, least } from "./support/base";

function siteOf(text: string): Site {
  return readSite(layers, { inventory: { file: "site.yaml", text } });
}

function siteWith(...edits: Edit[]): Site {
  return siteOf(edited(edits));
}

const safeCluster = {
  hardened: true,
  networkPolicies: true,
  chartPolicies: true,
  kubeletConfig: { seccompDefault: true },
  parallelReleases: 2,
};

describe("the site of a complete inventory", () => {
  const site = siteOf(base);

  test("hosts are in name order and have the fields of their class", () => {
    expect(site.hosts.map(({ name }) => name)).toEqual(["attic", "den", "gw", "nas"]);
    expect(site.hosts[1]).toEqual({
      name: "den",
      className: "node",
      architecture: "amd64",
      roles: ["control-plane", "storage", "worker"],
      address: "192.168.1.12",
      port: 22,
      user: "root",
      hostKey: hostKey("C"),
      meshAddress: "10.66.0.12",
      state: "present",
      facing: "home",
      disks: ["/dev/disk/by-id/ata-three", "/dev/disk/by-id/ata-two"],
      labels: { "example.org/rack": "cellar" },
      taints: [],
    });
  });

  test("the other sections", () => {
    expect({ ...site, hosts: [] }).toEqual({
      name: "home",
      hosts: [],
      firewall: true,
      peers: [{ name: "laptop", meshAddress: "10.66.0.100" }],
      mesh: {
        carriers: ["wireguard"],
        network: "10.66.0.0/24",
        port: 51820,
        tincPort: 655,
        linkMtu: 1500,
      },
      kubernetes: {
        version: "v1.36.2",
        podNetwork: "10.244.0.0/16",
        serviceNetwork: "10.96.0.0/16",
        containerd: "2.2.0",
        ...safeCluster,
        corefile: "",
      },
      storage: {
        version: "20.2.4",
        replicas: 3,
        filesystem: {
          name: "home",
          mountPoint: "/srv/home",
          directories: { visits: { owner: 65532 } },
          peers: [],
        },
        erase: [],
      },
      releases: [
        {
          name: "visits",
          namespace: "visits",
          chart: "charts/visits",
          values: { greeting: "hello" },
          pages: [],
          expose: { port: 80, nodePort: 30080 },
        },
        {
          name: "wiki",
          namespace: "wiki",
          hasImpliedNamespace: true,
          chart: "charts/wiki-1.0.tgz",
          values: {},
          pages: [],
          expose: { port: 443, nodePort: 30443 },
        },
      ],
      artifacts: { lock: "artifacts/lock.yaml" },
      timeServers: [0, 1, 2, 3].map((number) => `${number}.debian.pool.ntp.org`),
    });
  });
});

test("what is not declared is absent, not undefined", () => {
  expect(Object.keys(siteOf(least)).sort()).toEqual([
    "artifacts",
    "firewall",
    "hosts",
    "mesh",
    "name",
    "peers",
    "releases",
    "timeServers",
  ]);
});

test("pod and service networks have defaults", () => {
  const site = siteWith(["  podNetwork: 10.244.0.0/16\n  serviceNetwork: 10.96.0.0/16\n", ""]);
  expect(site.kubernetes).toEqual({
    version: "v1.36.2",
    podNetwork: "10.244.0.0/16",
    serviceNetwork: "10.96.0.0/12",
    containerd: "2.2.0",
    ...safeCluster,
    corefile: "",
  });
});

test("releases keep the file's order", () => {
  const site = siteWith(["  visits:\n    namespace", "  zebra:\n    namespace"]);
  expect(site.releases.map(({ name }) => name)).toEqual(["zebra", "wiki"]);
});

test("a host's labels are added to those of its class", () => {
  const site = siteWith([
    "    address: 192.168.1.12",
    "    address: 192.168.1.12\n    labels: { example.org/quiet: 'yes' }",
  ]);
  expect(site.hosts[1]?.labels).toEqual({
    "example.org/quiet": "yes",
    "example.org/rack": "cellar",
  });
});

test("the comment of a host key is dropped", () => {
  const site = siteWith([hostKey("C"), `${hostKey("C")} root@den`]);
  expect(site.hosts[1]?.hostKey).toBe(hostKey("C"));
});

// Broken by: keeping the file's spelling, which differs from what hosts report.
test("addresses and networks are normalised", () => {
  const site = siteOf(`site: hut
defaults: 2027
classes: { box: { architecture: arm64, roles: [control-plane] }, pad: { architecture: arm64 } }
hosts:
  one:
    { class: box, address: "2001:DB8:0::1", mesh: "FD66:0:0::A", hostKey: ${hostKey("A")} }
  two:
    { class: pad, address: Two.LAN, mesh: "FD66:0:0::B", hostKey: ${hostKey("B")} }
peers: { laptop: { mesh: "FD66::0:64" } }
mesh: { kind: wireguard, network: "FD66:0::/64" }
kubernetes: { version: v1.36.2, containerd: 2.2.0, podNetwork: "FD44:0::/56", serviceNetwork: "FD96::/112" }
`);
  expect(site.hosts.map(({ address, meshAddress }) => [address, meshAddress])).toEqual([
    ["2001:db8::1", "fd66::a"],
    ["two.lan", "fd66::b"],
  ]);
  expect(site.peers).toEqual([{ name: "laptop", meshAddress: "fd66::64" }]);
  expect(site.mesh.network).toBe("fd66::/64");
  expect(site.kubernetes).toMatchObject({ podNetwork: "fd44::/56", serviceNetwork: "fd96::/112" });
});

// Broken by: keeping "key=:Effect", which every preview would show as different from what the node
// has.
test("a taint with an empty value is written as nodes report it", () => {
  const site = siteWith([
    "labels: { example.org/rack: cellar }",
    "taints: [dedicated=:PreferNoSchedule]",
  ]);
  expect(site.hosts[0]?.taints).toEqual(["dedicated:PreferNoSchedule"]);
});

test("taints are sorted", () => {
  const site = siteWith([
    "labels: { example.org/rack: cellar }",
    "taints: [b:PreferNoSchedule, a=x:PreferNoSchedule]",
  ]);
  expect(site.hosts[0]?.taints).toEqual(["a=x:PreferNoSchedule", "b:PreferNoSchedule"]);
});
