/**
 * A shared directory on a site without Ceph: who has it, and what makes it so. That machines mount
 * it, also after a restart of the server, is shown in test/kernel: containers have no NFS.
 */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { planHost } from "#components/host/plan";
import { renderAlerts } from "#components/addons/monitoring/alerts";
import { planNfs } from "#components/data/nfs/plan";
import {
  renderAutomount,
  renderBind,
  renderExports,
  renderMount,
  renderServerDropIn,
  unitOf,
} from "#components/data/nfs/render";
import { layers } from "#components/layers";
import { planVolumes } from "#components/data/volumes/plan";
import { ancestors } from "#test/support/graph";
import { host, nodes, smallSite } from "#test/support/site";
import { recordingOf, siteOf, stackDocument } from "#test/support/stacks";
import { StandInHost } from "../../kubernetes/stand-in-host";

const nfs = { host: "node1", directory: "/srv/share", mountPoint: "/srv/home" };
const site = smallSite({ nfs });
const plan = planNfs(site)!;

test("all nodes have the directory, and only those", () => {
  expect(plan.clients.map(({ name }) => name)).toEqual(["node2"]);
  expect(plan.bound).toEqual([plan.server]);
  expect(renderExports(plan)).toBe("/srv/share 10.9.8.22(rw,no_subtree_check,no_root_squash)\n");
});

// Broken by: a line with the directory alone, which `exportfs` takes for everybody.
test("without other nodes, nothing is exported", () => {
  const alone = planNfs(smallSite({ hosts: nodes("node1"), nfs }))!;
  expect(renderExports(alone)).toBe("# No other host needs /srv/share.\n");
});

// systemd.service(5): the server starts only if each ExecStartPre succeeds, or begins with "-".
test("the directory is exported although it is new, and a stale line in /etc/exports does not stop the server", () => {
  const host = new StandInHost({ exportfs: 'ls -d "$host/share" >"$host/exported"; exit 1' }, {});
  const dropIn = renderServerDropIn({ ...plan, directory: `${host.folder}/share` });
  for (const [, mayFail, line] of dropIn.matchAll(/^ExecStartPre=(-?)(.+)/gm)) {
    const { status } = spawnSync("sh", ["-c", line!.replace("/usr/sbin", `${host.folder}/bin`)]);
    if (!mayFail) expect(status, line).toBe(0);
  }
  expect(host.text("exported")).toBe(`${host.folder}/share\n`);
});

test("monitoring counts the directory's disk once", () => {
  const watched = smallSite({ nfs, monitoring: { keep: "90d", grafana: false } });
  const { server, mountPoint } = planNfs(watched)!;
  const options = planHost(layers, watched, server!).files[
    "/etc/default/prometheus-node-exporter"
  ]!;
  const excluded = new RegExp(/mount-points-exclude=(\S+)/.exec(options)![1]!);
  const mounts = ["/", mountPoint, `${mountPoint}2`];
  expect(mounts.filter((path) => excluded.test(path))).toEqual([mountPoint]);
  expect(renderAlerts(watched)).toMatch(/fstype!~"[^"]*\|nfs\.\*/);
});

test("a server that is no node, or has the directory in that place already, mounts nothing", () => {
  const outside = smallSite({ nfs: { ...nfs, host: "gate1" } });
  expect(planNfs(outside)).toMatchObject({ bound: [], clients: nodes("node1", "node2") });
  const there = smallSite({ nfs: { ...nfs, directory: nfs.mountPoint } });
  expect(planNfs(there)!.bound).toEqual([]);
});

test("on a site without a cluster, every host has it", () => {
  const hosts = [host("nas", 41, []), host("tv", 42, [])];
  const { kubernetes, ...plain } = smallSite({ hosts, nfs: { ...nfs, host: "nas" } });
  expect(kubernetes).toBeDefined();
  expect(planNfs(plain)).toMatchObject({ bound: [hosts[0]], clients: [hosts[1]] });
});

// Expected names from `systemd-escape --path --suffix=mount`.
test.each([
  ["/srv/home", "srv-home.mount"],
  ["/srv/my-files/.x_1.y", "srv-my\\x2dfiles-.x_1.y.mount"],
  ["/.a/b", "\\x2ea-b.mount"],
])("%s has the unit %s", (path, unit) => expect(unitOf(path, "mount")).toBe(unit));

test("clients mount it over the mesh when it is used, and the server directly", () => {
  expect(renderMount(plan)).toMatch(
    /^What=10\.9\.8\.21:\/srv\/share\nWhere=\/srv\/home\nType=nfs4$/m,
  );
  expect(renderAutomount(plan)).toMatch(/^Where=\/srv\/home$/m);
  expect(renderBind(plan)).not.toContain("nfs-server");
  expect(renderBind(plan)).toMatch(/^What=\/srv\/share\nWhere=\/srv\/home\nType=none$/m);
});

test("each host gets its package, and the server the list of clients before it starts", () => {
  const planOf = (name: string) =>
    planHost(
      layers,
      site,
      site.hosts.find((host) => host.name === name)!,
    );
  expect(planOf("node1").packages).toContain("nfs-kernel-server");
  expect(planOf("node1").files["/etc/exports.d/croft.exports"]).toBe(renderExports(plan));
  expect(planOf("node2").packages).toContain("nfs-common");
  expect(planOf("gate1").packages).not.toContain("nfs-common");
});

test("the Raspberry Pis' charts get their volumes on it", async () => {
  const document = stackDocument("pi");
  expect(planVolumes(siteOf(document))).toMatchObject({ directory: "/srv/home/volumes" });
  const { resources } = await recordingOf(document);
  const own = resources.filter(({ parent }) => parent.includes(":NfsShare "));
  expect(own.map(({ name }) => name).sort()).toEqual([
    "nfs",
    "nfs-pi1",
    "nfs-pi2",
    "nfs-pi2-automount",
    "nfs-pi2-unit",
    "nfs-pi3",
    "nfs-pi3-automount",
    "nfs-pi3-unit",
    "nfs-pi4",
    "nfs-pi4-automount",
    "nfs-pi4-unit",
  ]);
  const before = ancestors(resources).get("kubernetes:apps/v1:Deployment volumes");
  expect([...before!]).toContain("croft:host:Service nfs-pi4");
  // systemd refuses to start an automount without it.
  expect([...ancestors(resources).get("croft:host:Service nfs-pi4-automount")!]).toContain(
    "croft:host:File nfs-pi4-unit",
  );
});

const withNas = {
  neighbours: { nas: { address: "192.168.1.5" } },
  nfs: { host: "nas", directory: "/volume1/home", mountPoint: "/srv/home" },
};

test("hosts at home mount a NAS at its own address, with any version of NFS", () => {
  const away = { ...host("cloud", 43, []), facing: "internet" as const };
  const hosts = [away, ...nodes("node1"), host("tv", 42, [])];
  const neighbours = [{ name: "nas", address: "192.168.1.5" }];
  const home = smallSite({ hosts, neighbours, nfs: withNas.nfs });
  expect(renderMount(planNfs(home)!)).toMatch(
    /^What=192\.168\.1\.5:\/volume1\/home\nWhere=\/srv\/home\nType=nfs$/m,
  );
  expect(
    hosts.map((host) => planHost(layers, home, host).packages.filter((name) => /nfs/.test(name))),
  ).toEqual([[], ["nfs-common"], ["nfs-common"]]);
});

test("a NAS is tried from each host before it is used, and gets no resource itself", async () => {
  const { resources } = await recordingOf({ ...stackDocument("pi"), ...withNas });
  const own = resources
    .filter(({ parent }) => parent.includes(":NfsShare "))
    .map(({ type, name }) => `${type} ${name}`);
  const expected = ["pi1", "pi2", "pi3", "pi4"].flatMap((name) => [
    `croft:host:Service nfs-${name}-automount`,
    `croft:host:File nfs-${name}-unit`,
    `croft:nfs:NasExport nfs-${name}`,
    `croft:host:Service nfs-${name}`,
  ]);
  expect(own.sort()).toEqual(expected.sort());
  const before = ancestors(resources).get("kubernetes:apps/v1:Deployment volumes");
  expect([...before!]).toEqual(expect.arrayContaining(expected));
});
