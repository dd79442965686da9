import { expect, test } from "vitest";
import { layers } from "../../components/layers";
import { readSite } from "../../inventory/read";
import { accessOf } from "../../provider/access";
import { base, edited, faultsOf, hostKey } from "./support/base";
import { warningsOf } from "./support/cases";

function over(text: string) {
  return { overlay: { file: "overlay.yaml", text } };
}

test("mappings are merged, lists and scalars replaced", () => {
  const site = readSite(layers, {
    inventory: { file: "site.yaml", text: base },
    ...over(`hosts:
  den: { address: 10.77.0.12, disks: [/dev/disk/by-id/twin] }
artifacts: { mirror: { http: http://10.77.0.1:8480, registry: http://10.77.0.1:8481 } }
`),
  });
  expect(site.hosts.find(({ name }) => name === "den")).toMatchObject({
    address: "10.77.0.12",
    meshAddress: "10.66.0.12",
    hostKey: hostKey("C"),
    disks: ["/dev/disk/by-id/twin"],
  });
  expect(site.artifacts).toEqual({
    lock: "artifacts/lock.yaml",
    mirror: { http: "http://10.77.0.1:8480", registry: "http://10.77.0.1:8481" },
  });
});

// Broken by: giving the mesh the address at which the workstation reaches a host from outside.
test("from outside, only SSH goes another way", () => {
  const inventory = { file: "site.yaml", text: base };
  const away = "hosts: { gw: { ssh: home.example.org, port: 2222 }, nas: { jump: gw } }";
  const [gw, nas] = ["gw", "nas"].map((name) =>
    readSite(layers, { inventory, ...over(away) }).hosts.find((host) => host.name === name)!,
  );
  expect(gw?.address).toBe("192.168.1.10");
  expect(accessOf(gw!)).toMatchObject({ address: "home.example.org", port: 2222 });
  expect(accessOf(nas!)).toMatchObject({ address: "192.168.1.11", jump: { host: "gw" } });
});

test("a host that an overlay has elsewhere is not reached in its former way", () => {
  const text = edited([
    ["address: 192.168.1.10\n", "address: nas.lan\n    ssh: nas.example.org\n"],
  ]);
  const moved = over("hosts: { gw: { address: 10.77.0.10 } }");
  const [, , gw] = readSite(layers, { inventory: { file: "site.yaml", text }, ...moved }).hosts;
  expect(accessOf(gw!).address).toBe("10.77.0.10");
});

// Broken by: a twin that copies its backups into the real site's bucket.
test("a site whose hosts an overlay has elsewhere has no bucket", () => {
  const copyTo = { endpoint: "https://s3.example.com", bucket: "vault" };
  const text = `${base}backups: { to: nas:/srv/backups, copyTo: ${JSON.stringify(copyTo)} }\n`;
  const bucketWith = (overlay: string) =>
    readSite(layers, { inventory: { file: "site.yaml", text }, ...over(overlay) }).backups?.copyTo;
  expect(bucketWith("hosts: { gw: { address: 10.77.0.10 } }")).toBeUndefined();
  expect(bucketWith("hosts: { gw: { ssh: home.example.org } }")).toEqual(copyTo);
});

// Broken by: cutting the power of a real machine when its twin is switched off, or asking MaaS
// about the twin.
test("a host that an overlay has elsewhere has no outlet, and no MaaS", () => {
  const text = `${edited([
    [
      "address: 192.168.1.10\n",
      "address: nas.lan\n    power: { kind: shelly, address: 192.0.2.1 }\n",
    ],
  ])}maas: { url: http://192.0.2.2/MAAS }\n`;
  const read = (overlay: string) =>
    readSite(layers, { inventory: { file: "site.yaml", text }, ...over(overlay) });
  const from = (site: ReturnType<typeof read>) => [
    site.hosts.find(({ name }) => name === "gw")?.power?.kind,
    site.maas?.url,
  ];
  expect(from(read("hosts: { gw: { ssh: gw.example.org } }"))).toEqual([
    "shelly",
    "http://192.0.2.2/MAAS",
  ]);
  expect(from(read("hosts: { gw: { address: 10.77.0.10 } }"))).toEqual([undefined, undefined]);
});

test("an overlay may add what the inventory lacks", () => {
  const text = edited([[`    hostKey: ${hostKey("A")}\n`, ""]]);
  expect(faultsOf(text)).toHaveLength(1);
  expect(faultsOf(text, over(`hosts: { gw: { hostKey: ${hostKey("E")} } }`))).toEqual([]);
});

test("an overlay may contradict a class, the inventory may not", () => {
  const overlay = over("hosts: { gw: { architecture: arm64 } }");
  expect(faultsOf(base, overlay)).toEqual([]);
  const site = readSite(layers, { inventory: { file: "site.yaml", text: base }, ...overlay });
  expect(site.hosts.map(({ name, architecture }) => [name, architecture])).toEqual([
    ["attic", "amd64"],
    ["den", "amd64"],
    ["gw", "arm64"],
    ["nas", "amd64"],
  ]);
});

test("hosts that only the overlay has are ignored", () => {
  const site = readSite(layers, {
    inventory: { file: "site.yaml", text: base },
    ...over("hosts: { tower: { address: 10.77.0.99 } }"),
  });
  expect(site.hosts.map(({ name }) => name)).toEqual(["attic", "den", "gw", "nas"]);
});

test("faults name the file that has the value, and the inventory's come first", () => {
  expect(
    faultsOf(
      edited([["replicas: 3", "replicas: 4"]]),
      over("hosts:\n  den:\n    address: 192.168.1.300\n    prot: 22\n"),
    ),
  ).toEqual([
    "site.yaml:54:3 storage.replicas: 4 copies need 4 hosts with the role storage, but there are 3; add such hosts with `disks`, or write `replicas: 3`",
    "overlay.yaml:3:5 hosts.den.address: 192.168.1.300 is neither an IP address nor a host name; write one like 192.168.1.11 or nas.lan",
    "overlay.yaml:4:5 hosts.den.prot: is unknown; did you mean port?",
  ]);
});

// Broken by: blaming the later host in the inventory, whoever was there first.
test("of two conflicting values, the overlay's is at fault, wherever the host is in the inventory", () => {
  const overlay = `hosts:
  gw:
    address: 192.168.1.11
    mesh: 10.66.0.100
    hostKey: ${hostKey("C")}
`;
  expect(faultsOf(base, over(overlay))).toEqual([
    "overlay.yaml:3:5 hosts.gw.address: 192.168.1.11 port 22 is already used by hosts.nas; write this host's own address",
    "overlay.yaml:4:5 hosts.gw.mesh: 10.66.0.100 is already used by peers.laptop; write a free address in 10.66.0.0/24",
    "overlay.yaml:5:5 hosts.gw.hostKey: is also the key of hosts.den; if one is a clone of the other, create a new key on the clone (`rm /etc/ssh/ssh_host_*; ssh-keygen -A`)",
  ]);
});

test("a fault in a list that the overlay replaced names the overlay", () => {
  expect(
    faultsOf(base, over("hosts:\n  den:\n    disks: [/dev/disk/by-id/twin, /dev/sdb]\n")),
  ).toEqual([
    "overlay.yaml:3:35 hosts.den.disks[1]: /dev/sdb is not a stable disk name; write the disk's path under /dev/disk/by-id/ (see `ls -l /dev/disk/by-id` on the host)",
  ]);
});

test.each([
  ["no content", "", "overlay.yaml:1:1: the file is empty; write at least one key"],
  [
    "a list",
    "- hosts\n",
    "overlay.yaml:1:1: must be a mapping; write what differs just as in the inventory, for example under `hosts:`",
  ],
  ["a tab", "hosts:\n\tgw: 1\n", "overlay.yaml:2:1: this line is indented with a tab; use spaces"],
])("an overlay with %s is refused", (_, text, fault) => {
  expect(faultsOf(base, over(text))).toEqual([fault]);
});

// Broken by: finding properties that every object inherits.
test("a host called constructor that only the overlay has is ignored", () => {
  const overlay = over("hosts:\n  constructor: { address: 10.77.0.9 }\n");
  expect(faultsOf(base, overlay)).toEqual([]);
  const { hosts } = readSite(layers, { inventory: { file: "site.yaml", text: base }, ...overlay });
  expect(hosts.map(({ name }) => name)).toEqual(["attic", "den", "gw", "nas"]);
});

test("syntax faults of both files are reported together", () => {
  const faults = faultsOf(edited([["site: home", "site: *home"]]), over("hosts: *all\n"));
  expect(faults.map((line) => line.split(": ")[0])).toEqual(["site.yaml:1:7", "overlay.yaml:1:8"]);
});

test("a private address beside a router is warned of, unless it is the overlay's", () => {
  const text = edited(
    [11, 12, 13].map((n) => [`192.168.1.${n}`, `192.168.2.${n}\n    behind: aunt`]),
  );
  expect(warningsOf(text)).toEqual([
    expect.stringContaining("hosts.gw.address: 192.168.1.10 is a private"),
  ]);
  expect(warningsOf(text, "hosts: { gw: { address: 10.77.0.10 } }")).toEqual([]);
});
