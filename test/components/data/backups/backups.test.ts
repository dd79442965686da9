import { expect, test } from "vitest";
import { parse } from "yaml";
import { kind } from "#components/data/backups/kinds/host-backup/kind";
import { planBackups, stateBackupPlan } from "#components/data/backups/plan";
import { planReleaseBackups } from "#components/data/backups/plan-releases";
import {
  renderBorgmatic,
  renderKeyOptions,
  renderKnownHosts,
  renderSsh,
  renderUnit,
} from "#components/data/backups/render";
import type { Backups } from "#components/data/backups/schema";
import { planHost } from "#components/host/plan";
import { layers } from "#components/layers";
import { planContainers } from "#components/releases/containers/containers";
import type { Site } from "#inventory/site";
import { everyArtifact } from "#test/support/artifacts";
import { datacentreOf, secretsOf } from "#test/support/datacentre";
import { ancestors } from "#test/support/graph";
import { record } from "#test/support/record";
import { smallSite } from "#test/support/site";

const backups: Backups = {
  to: { host: "gate2", folder: "/srv/kept" },
  folders: ["/etc", "/home"],
  keep: { daily: 7, weekly: 4, monthly: 12 },
};
const site = smallSite({ backups });
const [gate1, gate2] = planBackups(site);

test("each host has a repository of its own, which the backup server reaches as a folder", () => {
  expect(planBackups(site).map(({ repository }) => repository)).toEqual([
    "ssh://backups/srv/kept/gate1",
    "/srv/kept/gate2",
    "ssh://backups/srv/kept/node1",
    "ssh://backups/srv/kept/node2",
  ]);
  expect(planBackups(smallSite())).toEqual([]);
});

test("releases are backed up by a control plane that is present, and nothing runs in a stopped container", () => {
  const [, , node1, node2] = site.hosts;
  const programs = planContainers({
    db: { image: "db:1", volumes: { "/data": "1Gi" } },
    cache: { image: "cache:1", replicas: 0 },
  });
  const plan = planReleaseBackups(
    smallSite({
      hosts: [gate2!.host, { ...node1!, state: "offline" }, node2!],
      releases: [{ name: "wiki", namespace: "web", values: {}, pages: [], programs }],
      backups: { ...backups, releases: [{ name: "wiki", before: { cache: "save", db: "dump" } }] },
    }),
  );
  expect(plan?.by.host).toBe(node2);
  expect(plan?.borrowed?.repository).toBe("ssh://backups/srv/kept/node1");
  expect(plan?.releases).toEqual([
    { name: "wiki", namespace: "web", before: { db: "dump" }, allow: [], paths: [] },
  ]);
  expect(planReleaseBackups(site)).toBeUndefined();
});

test("an exclusion applies to every host, and on an NFS server to both paths of a shared folder", () => {
  const nfs = { host: "node1", directory: "/mnt/disk", mountPoint: "/srv/home" };
  const whole = { ...backups, folders: ["/"], exclude: ["/srv/home/films"] };
  const patterns = planBackups(smallSite({ nfs, backups: whole })).map((plan) =>
    renderBorgmatic(plan, backups.keep).match(/pp:.*films/g),
  );
  const usual = ["pp:/srv/home/films"];
  expect(patterns).toEqual([usual, usual, [...usual, "pp:/mnt/disk/films"], usual]);
});

test("one control plane, which is present, backs up the cluster", () => {
  const [, , node1, node2] = site.hosts;
  const hosts = [{ ...node1!, state: "offline" as const }, node2!];
  const to = { host: "node2", folder: "/srv/kept" };
  const plans = planBackups(smallSite({ hosts, backups: { ...backups, to } }));
  expect(plans.map(({ cluster }) => cluster)).toEqual([false, true]);
  expect(plans[1]!.folders).toContain("/etc/kubernetes");
  expect(renderUnit(plans[1]!)).toContain("cluster=yes\n");
});

const filesystem = { name: "home", mountPoint: "/srv/home", directories: {}, peers: [] };
const storage = { version: "20.2.4", replicas: 2, erase: [], filesystem };

// Broken by: each node with the same files.
test("the shared filesystem is backed up by one host, which is present", () => {
  const folders = ["/etc", "/srv"];
  const [, , node1, node2] = site.hosts;
  const hosts = [site.hosts[0]!, { ...node1!, state: "offline" as const }, node2!];
  const to = { host: "gate1", folder: "/var/kept" };
  const plans = planBackups(smallSite({ hosts, storage, backups: { ...backups, to, folders } }));
  expect(plans.map(({ exclude }) => exclude)).toEqual([["/srv/home"], ["/srv/home"], []]);
  const own = { ...backups, to, folders: ["/srv/home/wiki"] };
  expect(
    planBackups(smallSite({ hosts, storage, backups: own })).map(({ host }) => host.name),
  ).toEqual(["node2"]);
});

test("what a host shares over NFS is backed up there", () => {
  const nfs = { host: "node2", directory: "/srv/share", mountPoint: "/srv/all" };
  const own = { ...backups, folders: ["/srv/all"] };
  const plans = planBackups(smallSite({ nfs, backups: own }));
  // The first control plane has the cluster's.
  expect(plans.map(({ host, folders }) => [host.name, folders.includes("/srv/all")])).toEqual([
    ["node1", false],
    ["node2", true],
  ]);
});

test("a folder of the shared filesystem is accessed locally where that is mounted", () => {
  const to = { folder: "/srv/home/kept" };
  const plans = planBackups(smallSite({ storage, backups: { ...backups, to } }));
  expect(plans.map(({ repository, server }) => [server?.name, repository])).toEqual([
    ["node1", "ssh://backups/srv/home/kept/gate1"],
    ["node1", "ssh://backups/srv/home/kept/gate2"],
    ["node1", "/srv/home/kept/node1"],
    ["node2", "/srv/home/kept/node2"],
  ]);
});

test("one host has the state's backups: the backup server, if it is a managed host", async () => {
  expect(stateBackupPlan(planBackups(site))?.host.name).toBe("gate2");
  const [gate, ...others] = site.hosts;
  const hosts = [{ ...gate!, state: "offline" as const }, ...others];
  const to = { url: "ssh://box.example.com/./home", hostKey: "ssh-ed25519 BBBB" };
  const elsewhere = smallSite({ hosts, backups: { ...backups, to } });
  expect(stateBackupPlan(planBackups(elsewhere))?.host.name).toBe("gate2");
});

test("an external server gets a key of each host", async () => {
  const to = { url: "ssh://u1@box.example.com:23/./home", hostKey: "ssh-ed25519 BBBB" };
  const elsewhere = smallSite({ backups: { ...backups, to } });
  const [plan] = planBackups(elsewhere);
  expect(plan!.repository).toBe("ssh://u1@box.example.com:23/./home/gate1");
  expect(renderSsh(plan!)).toMatch(/^Host \*\n {2}HostKeyAlias backups\n/);
  const recording = await record(datacentre(elsewhere, "correct horse"));
  expect(recording.of("croft:host:AuthorizedKey")).toEqual([]);
  const { files } = recording.lookUp("croft:host:Files", "backups-gate1").inputs as {
    files: object;
  };
  expect(JSON.stringify(files)).toContain("backups ssh-ed25519 BBBB");
  // Broken by: an input that is left out. The provider requires all of them.
  const backup = recording.lookUp("croft:backups:HostBackup", "backups-gate1");
  expect([...new Set([...Object.keys(backup.inputs), ...kind.optional!])].sort()).toEqual(
    Object.keys(kind.onChange).sort(),
  );
});

test("a provider's own names of repositories stay as they are", () => {
  const urlOf = (name: string) => `ssh://${name}@${name}.repo.borgbase.com/./repo`;
  const names = site.hosts.map(({ name }) => name);
  const repositories = Object.fromEntries(
    names.map((name) => [name, { url: urlOf(name), hostKey: `key of ${name}` }]),
  );
  const plans = planBackups(smallSite({ backups: { ...backups, to: { repositories } } }));
  expect(plans.map(({ repository, hostKey, server }) => [repository, hostKey, server])).toEqual(
    names.map((name) => [urlOf(name), `key of ${name}`, undefined]),
  );
});

// Broken by: backups that contain the earlier ones, or /proc.
test("a whole machine is backed up without the repositories, and what others back up", () => {
  const everything = { ...backups, folders: ["/", "/var/cache/own"] };
  const left = (of: Partial<Site>) =>
    planBackups(smallSite(of)).map(({ exclude }) =>
      exclude.filter((path) => /srv|proc|cache/.test(path)).join(" "),
    );
  expect(left({ storage, backups: everything })).toEqual([
    "/proc /srv/home",
    "/proc /srv/home /srv/kept",
    "/proc",
    "/proc /srv/home",
  ]);
  const nfs = { host: "node2", directory: "/srv/share", mountPoint: "/srv/all" };
  const to = { host: "node2", folder: "/srv/share/kept" };
  expect(left({ nfs, backups: { ...everything, to } }).at(-1)).toBe(
    "/proc /srv/share/kept /srv/all/kept",
  );
});

test("a host finds the backup server in the mesh, and knows its key", () => {
  expect(renderSsh(gate1!)).toContain("  HostName 10.9.8.12\n  Port 2212\n  User root\n");
  expect(renderKnownHosts("ssh-ed25519 AAAA")).toBe("backups ssh-ed25519 AAAA\n");
});

// Broken by: a key that opens a shell, or the backups of another host.
test("a host's key opens its own repository, from its own address, and nothing else", () => {
  expect(renderKeyOptions(gate1!.host, "/srv/kept/gate1")).toBe(
    'restrict,from="10.9.8.11",command="borg serve --restrict-to-repository /srv/kept/gate1"',
  );
});

test("borgmatic gets the folders, and what to keep", () => {
  expect(parse(renderBorgmatic(gate2!, backups.keep))).toMatchObject({
    location: { repositories: ["/srv/kept/gate2"], source_directories: ["/etc", "/home"] },
    retention: { keep_daily: 7, keep_weekly: 4, keep_monthly: 12 },
  });
  // borgmatic 1.5 refuses it.
  expect(renderBorgmatic(gate2!, backups.keep)).not.toContain("frequency");
});

const datacentre = (of: Site, passphrase?: string) => () =>
  datacentreOf("small", {
    site: of,
    artifacts: everyArtifact(),
    secrets: secretsOf({ backupPassphrase: passphrase }),
  }).outputs;

test("children of a host, and what they wait for", async () => {
  const recording = await record(datacentre(site, "correct horse"));
  const { resources } = recording;
  const own = resources.filter((r) => r.parent === "croft:backups:Backups backups");
  const of = (host: string) =>
    own.filter((r) => r.name === `backups-${host}`).map((r) => r.type.split(":").at(-1));
  expect(of("gate1").sort()).toEqual(
    ["AuthorizedKey", "File", "Files", "HostBackup", "PrivateKey", "Service"].sort(),
  );
  expect(of("gate2").sort()).toEqual(["Files", "HostBackup", "Service"]);
  const before = ancestors(resources).get("croft:backups:HostBackup backups-gate1");
  expect([...before!]).toEqual(
    expect.arrayContaining([
      "croft:host:AuthorizedKey backups-gate1",
      "croft:host:Packages gate2",
      "croft:mesh:MeshRoutes mesh-gate2",
    ]),
  );
  const secrets = own.filter((r) => JSON.stringify(r.inputs).includes("correct horse"));
  expect(secrets.map((r) => [r.type, r.secrets])).toEqual(
    site.hosts.map(() => ["croft:backups:HostBackup", ["passphrase"]]),
  );
});

test("without a passphrase, nothing is changed", async () => {
  await expect(record(datacentre(site))).rejects.toThrow(
    /backups: there is no passphrase .* run `pulumi config set --secret croft:backupPassphrase`/,
  );
});

test("a site without the section has nothing of it", () => {
  const [host] = smallSite().hosts;
  expect(planHost(layers, smallSite(), host!).packages).not.toContain("borgmatic");
  expect(planHost(layers, site, host!).packages).toContain("borgmatic");
});
