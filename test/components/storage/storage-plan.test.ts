/**
 * A site's storage, and the files that Ceph and podman get. That Ceph accepts them is shown by the
 * lab's tests.
 */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { parseAllDocuments } from "yaml";
import { expect, test } from "vitest";
import { cephKey, clusterId } from "#components/storage/keys";
import {
  mayEraseCluster,
  mayEraseDisk,
  osdMemoryTargetBytes,
  planStorage,
} from "#components/storage/plan";
import { renderRegistryMirror, renderSpecification } from "#components/storage/render";
import type { Site } from "#inventory/site";
import { liveSpecification } from "#components/storage/kinds/ceph-service/reconfiguration";
import { host, smallSite } from "../../support/site";

const golden = (name: string) =>
  readFileSync(resolve(__dirname, "../../golden/storage", name), "utf8");

function siteOf(storageHosts: number, changes: Partial<Site> = {}): Site {
  const stores = Array.from({ length: storageHosts }, (_, i) => ({
    ...host(`store${i + 1}`, 31 + i, ["storage"]),
    disks: [`/dev/disk/by-id/disk-${i + 1}`],
  }));
  return smallSite({
    hosts: [...smallSite().hosts, ...stores],
    storage: {
      version: "20.2.4",
      replicas: 3,
      filesystem: { name: "home", mountPoint: "/srv/home", directories: {}, peers: [] },
      erase: [],
    },
    ...changes,
  });
}

// Broken by: making all hosts monitors, or an even number of them.
test.each([
  [1, 1],
  [3, 3],
  [4, 3],
  [5, 5],
  [6, 5],
])("%i storage hosts have %i monitors", (hosts, monitors) => {
  const plan = planStorage(siteOf(hosts));
  expect(plan?.services[0]?.hosts).toHaveLength(monitors);
  expect(plan?.monitors).toEqual(Array.from({ length: monitors }, (_, i) => `10.9.8.${31 + i}`));
});

test("managers and metadata servers run on two hosts, and the admin key is on three", () => {
  const plan = planStorage(siteOf(4));
  expect(plan?.services.slice(1)).toEqual([
    { service: "mgr", hosts: ["store1", "store2"] },
    { service: "mds.home", hosts: ["store1", "store2"] },
  ]);
  expect(plan?.administrators).toEqual(["store1", "store2", "store3"]);
});

// Broken by: a minimum of one copy out of three, which accepts writes that a single failure loses.
test.each([
  [1, 1],
  [2, 1],
  [3, 2],
  [5, 4],
])("with %i copies, the pools' min_size is %i", (replicas, minimum) => {
  const site = siteOf(5);
  const plan = planStorage({ ...site, storage: { ...site.storage!, replicas } });
  expect([plan?.copies, plan?.minimumCopies]).toEqual([replicas, minimum]);
});

// Broken by: omitting these options on a site with one storage host: Ceph refuses to create its
// filesystem, and never gets healthy.
test("pools with a single copy are allowed only where that is declared", () => {
  const optionsOf = (replicas: number) => {
    const site = siteOf(3);
    return planStorage({ ...site, storage: { ...site.storage!, replicas } })?.config;
  };
  expect(optionsOf(1)).toMatchObject({
    "global/mon_allow_pool_size_one": "true",
    "global/mon_warn_on_pool_no_redundancy": "false",
  });
  const options = Object.keys(optionsOf(2) ?? {}).join();
  expect(options).not.toMatch(/size_one|no_redundancy/);
});

// Broken by: Ceph's default, with which the only other host cannot report a dead one, and its data
// stay blocked.
test("with fewer than three storage hosts, one is enough to report a dead one", () => {
  const reporters = (hosts: number) =>
    planStorage(siteOf(hosts))?.config["mon/mon_osd_min_down_reporters"];
  expect([1, 2, 3].map(reporters)).toEqual(["1", "1", undefined]);
});

// Broken by: a shorter wait, which ends before the kernel's driver has left a dead monitor, and
// evicts healthy hosts.
test("a new metadata server waits 20 seconds for mounts, where there is a second one", () => {
  const timeout = (hosts: number) =>
    planStorage(siteOf(hosts))?.config["mds/mds_reconnect_timeout"];
  expect([1, 2, 3].map(timeout)).toEqual([undefined, "20.000000", "20.000000"]);
});

// Broken by: Ceph's default, with which a moved database needs five seconds for each file to start
// on another host.
test("the metadata server flushes its journal every 50 ms", () =>
  expect(planStorage(siteOf(1))?.config["mds/mds_tick_interval"]).toBe("0.050000"));

test("every node of the cluster mounts the filesystem; without a cluster, the storage hosts do", () => {
  expect(planStorage(siteOf(1))?.mounts.map((h) => h.name)).toEqual(["node1", "node2"]);
  const bare = siteOf(2);
  const hosts = bare.hosts.filter((h) => h.roles.includes("storage"));
  expect(planStorage({ ...bare, hosts })?.mounts.map((h) => h.name)).toEqual(["store1", "store2"]);
});

test("without a storage section or a storage host there is no plan", () => {
  expect(planStorage(smallSite())).toBeUndefined();
  expect(planStorage(siteOf(0))).toBeUndefined();
});

const gib = 2 ** 30;

test.each([
  [2_048, 1, 1 * gib],
  [16_000, 1, 3 * gib],
  [16_300, 1, 3 * gib],
  [16_000, 2, 1.5 * gib],
  [64_000, 1, 4 * gib],
  [64_000, 12, 1 * gib],
])("with %i MiB of memory and %i OSDs, each may use %i bytes", (memory, osds, bytes) =>
  expect(osdMemoryTargetBytes(memory, osds)).toBe(bytes),
);

// Broken by: one entry that allows erasing everything.
test("the site's name allows erasing the cluster and a disk's id that disk, nothing else", () => {
  const site = siteOf(2);
  const erasing = (...erase: string[]) => ({ ...site, storage: { ...site.storage!, erase } });
  expect(mayEraseCluster(erasing())).toBe(false);
  expect(mayEraseCluster(erasing("/dev/disk/by-id/disk-1"))).toBe(false);
  expect(mayEraseCluster(erasing("small"))).toBe(true);
  expect(mayEraseDisk(erasing("small"), "/dev/disk/by-id/disk-1")).toBe(false);
  expect(mayEraseDisk(erasing("/dev/disk/by-id/disk-1"), "/dev/disk/by-id/disk-1")).toBe(true);
  expect(mayEraseDisk(erasing("/dev/disk/by-id/disk-1"), "/dev/disk/by-id/disk-2")).toBe(false);
});

// Ceph's own output, byte for byte: golden/storage/SOURCES.md.
test("service specifications are rendered as Ceph exports them", () => {
  const exported = golden("orch-ls-export.yaml").split("---\n");
  const written = [
    renderSpecification({ service: "mds.home", hosts: ["node1", "node2"] }),
    renderSpecification({ service: "mgr", hosts: ["node1", "node2"] }),
    renderSpecification({ service: "mon", hosts: ["node1", "node2", "node3"] }),
  ];
  expect(written).toEqual(exported.slice(0, 3));
});

test("a live specification in another order reads as declared, and one that differs as itself", () => {
  const [mds, mgr] = parseAllDocuments(golden("orch-ls-export.yaml")).map(
    (d) => d.toJS() as object,
  );
  const declared = "service_name: mgr\nservice_type: mgr\nplacement: {hosts: [node2, node1]}\n";
  expect(liveSpecification(declared, mgr)).toBe(declared);
  expect(liveSpecification(declared, { ...mgr, unmanaged: true })).toBe(
    "placement:\n  hosts:\n    - node1\n    - node2\nservice_name: mgr\nservice_type: mgr\nunmanaged: true\n",
  );
  expect(liveSpecification(declared, mds)).toContain("service_id: home");
});

// containers-registries.conf(5): location without a scheme, insecure for plain HTTP.
test.each([
  ["http://192.0.2.250:8481", "192.0.2.250:8481", true],
  ["https://mirror.example.net", "mirror.example.net", false],
])("the mirror %s in podman's configuration", (mirror, location, insecure) =>
  expect(renderRegistryMirror("quay.io", mirror)).toBe(
    `[[registry]]\nprefix = "quay.io"\nlocation = "${location}"\ninsecure = ${insecure}\n`,
  ),
);

test("a client's key has Ceph's own format and depends only on the private key", () => {
  const key = Buffer.from(cephKey("one"), "base64");
  expect(key.subarray(0, 12).toString("hex")).toBe("010000000000000000001000");
  expect(key).toHaveLength(28);
  expect(cephKey("one\n")).toBe(cephKey("one"));
  expect(cephKey("two")).not.toBe(cephKey("one"));
});

test("a cluster's fsid is a version 8 UUID", () => {
  expect(clusterId("ssh-ed25519 AAAA")).toMatch(
    /^[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/,
  );
  expect(clusterId("ssh-ed25519 AAAB")).not.toBe(clusterId("ssh-ed25519 AAAA"));
});
