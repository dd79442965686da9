/**
 * Texts and commands of the storage kinds, all pure. What hosts do with them is tested in the lab.
 */
import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { renderSettings } from "#components/storage/kinds/ceph-cluster/bootstrap";
import {
  configCommands,
  managerPoolCommands,
  describeManagerPool,
  effectiveConfig,
  splitOption,
} from "#components/storage/kinds/ceph-cluster/settings";
import { labelCommands } from "#components/storage/kinds/ceph-host/kind";
import { describeFiles, describePods } from "#components/storage/kinds/ceph-mount/kind";
import { renderFiles, renderUnit } from "#components/storage/kinds/ceph-mount/render";
import { renderGrant } from "#components/storage/live/client-files";
import { setPool } from "#components/storage/live/pools";
import { settled } from "#components/storage/live/settled";
import { facts } from "./golden-cluster";

test.each([
  ["global/public_network", "global", "public_network"],
  ["osd/host:node1/osd_memory_target", "osd/host:node1", "osd_memory_target"],
  ["mgr/mgr/cephadm/ssh_user", "mgr", "mgr/cephadm/ssh_user"],
])("the option %s is set for %s and named %s", (key, who, name) =>
  expect(splitOption(key)).toEqual({ who, name }),
);

test("options: new and changed ones are set, undeclared ones removed, and the rest left alone", () => {
  const olds = { "global/a": "1", "global/b": "2", "mon/c": "3" };
  const news = { "global/a": "1", "global/b": "20", "osd/d": "4" };
  expect(configCommands(olds, news).map(({ command }) => command)).toEqual([
    { prefix: "config rm", who: "mon", name: "c" },
    { prefix: "config set", who: "global", name: "b", value: "20" },
    { prefix: "config set", who: "osd", name: "d", value: "4" },
  ]);
});

test("an option that Ceph 18 does not know is forced", () => {
  const name = "mgr/cephadm/stray_daemon_check_interval";
  expect(configCommands({}, { [`mgr/${name}`]: "60" }).map(({ command }) => command)).toEqual([
    { prefix: "config set", who: "mgr", name, value: "60", force: true },
  ]);
});

// Broken by: checking only the declared level, which a more specific one overrides.
test("an option that overrides a declared one is removed", () => {
  const declared = { "global/a": "1", "osd/b": "2" };
  const live = { "global/a": "1", "mon/a": "3", "osd/host:n/b": "4", "global/other": "5" };
  const effective = { "global/a": "1", "osd/b": "(default)", "mon/a": "3", "osd/host:n/b": "4" };
  expect(effectiveConfig(declared, live)).toEqual(effective);
  expect(configCommands(effective, declared).map(({ command }) => command)).toEqual([
    { prefix: "config rm", who: "mon", name: "a" },
    { prefix: "config rm", who: "osd/host:n", name: "b" },
    { prefix: "config set", who: "osd", name: "b", value: "2" },
  ]);
});

// Broken by: leaving the managers' pool at its original number of copies, which would keep every
// host from leaving.
test("the managers' pool follows the defaults", () => {
  const config = { "global/osd_pool_default_size": "2", "global/osd_pool_default_min_size": "1" };
  const pool = { ...facts.pools.find(({ name }) => name === ".mgr")!, minSize: 1 };
  expect(managerPoolCommands(config, [pool]).map(({ command }) => command)).toEqual([
    { prefix: "osd pool set", pool: ".mgr", var: "size", val: "2" },
  ]);
  expect(managerPoolCommands(config, [])).toEqual([]);
  expect(describeManagerPool(config, [pool])).toBe("3 copies, at least 1");
  expect(describeManagerPool(config, [{ ...pool, size: 2 }])).toBe("with the default copies");
  expect(describeManagerPool(config, [])).toBe("with the default copies");
});

test("the initial settings are the global ones", () => {
  expect(renderSettings({ "mon/x": "1", "global/b": "2", "global/a": "3" })).toBe(
    "[global]\na = 3\nb = 2\n",
  );
});

// Broken by: passing them to the bootstrap. With fewer replicas, the first manager would warn of
// too few OSDs.
test("the defaults of pools are not in the bootstrap's file", () =>
  expect(renderSettings({ "global/osd_pool_default_size": "3" })).toBe("[global]\n"));

test("labels: only differences are changed", () => {
  const commands = labelCommands("node9", ["_admin", "old"], ["_admin", "new"]);
  expect(commands.map(({ command }) => command)).toEqual([
    { prefix: "orch host label add", hostname: "node9", label: "new" },
    { prefix: "orch host label rm", hostname: "node9", label: "old" },
  ]);
});

// ceph-authtool(8), "OSD capabilities" and the example keyring.
test("a keyring", () => {
  const caps = { osd: "allow rw", mon: "allow r" };
  expect(renderGrant("client.home", "QUJD", caps)).toBe(
    '[client.home]\n\tkey = QUJD\n\tcaps mon = "allow r"\n\tcaps osd = "allow rw"\n',
  );
});

const mount = {
  access: { host: "h", address: "192.0.2.1", port: 22, user: "root", hostKey: "k" },
  fsid: "f-1",
  filesystem: "home",
  client: "reader",
  key: "QUJD",
  monitors: ["10.9.8.1", "fd00::2"],
  mountPoint: "/srv/shared",
  ...settled.mount,
};

test("the files of a mount, with IPv6 in brackets", () => {
  expect(renderFiles(mount)).toEqual({
    "/etc/croft/ceph/home/ceph.conf": "[global]\nfsid = f-1\nmon_host = 10.9.8.1,[fd00::2]\n",
    "/etc/croft/ceph/home/keyring": "[client.reader]\n\tkey = QUJD\n",
    "/etc/croft/ceph/home/fstab":
      "10.9.8.1,[fd00::2]:/ /srv/shared ceph name=reader,secret=QUJD,mds_namespace=home,noatime,_netdev 0 0\n",
  });
});

// Broken by: passing the key on a unit's command line, which everybody on the host can read.
test.each(["kernel", "fuse"] as const)("the unit for the %s driver holds no secret", (driver) => {
  const unit = renderUnit(driver, mount);
  expect(unit).not.toContain("QUJD");
  // Never "always": a mount that restores itself between a preview and its update would contradict
  // the preview.
  expect(unit).toContain("\nRestart=on-failure\n");
  expect(unit).toContain("/srv/shared\n");
});

test("edited files of a mount are named, with either driver", () => {
  const sha = (text: string) => createHash("sha256").update(text).digest("hex");
  const unit = "/etc/systemd/system/croft-cephfs-home.service";
  const hashes = Object.entries(renderFiles(mount)).map(([path, text]) => [path, sha(text)]);
  const good = {
    driver: "kernel",
    ...(Object.fromEntries(hashes) as Record<string, string>),
    [unit]: sha(renderUnit("kernel", mount)),
  };
  expect(describeFiles(mount, good)).toBe("as declared");
  expect(describeFiles(mount, { ...good, driver: "fuse" })).toBe("made for the driver kernel");
  expect(describeFiles({ ...mount, key: "other" }, good)).toBe(
    "edited: /etc/croft/ceph/home/keyring, /etc/croft/ceph/home/fstab",
  );
  // ceph-fuse reads no table, so one that is there does not matter.
  const table = "/etc/croft/ceph/home/fstab";
  const fuse = {
    ...good,
    driver: "fuse",
    [unit]: sha(renderUnit("fuse", mount)),
    [table]: "other",
  };
  expect(describeFiles(mount, fuse)).toBe("as declared");
  expect(describeFiles(mount, { ...fuse, driver: "kernel" })).toBe("made for the driver fuse");
});

// Broken by: omitting the confirmation that Ceph requires for a pool with a single copy.
test("only a single copy needs a confirmation", () => {
  const sure = (option: "size" | "min_size", value: number) =>
    setPool("data", option, value).command["yes_i_really_mean_it"];
  expect([sure("size", 1), sure("size", 2), sure("min_size", 1)]).toEqual([
    true,
    undefined,
    undefined,
  ]);
});

// Broken by: restoring the mount and reporting success. Pods on the old mount hang until somebody
// restarts them.
test("pods with a stale mount are named once, and only if the filesystem is mounted", () => {
  const lost = "web/b\nweb/a\nweb/b\n";
  expect(describePods({ mounted: "yes", lost })).toBe("stale mount in web/a, web/b");
  expect(describePods({ mounted: "yes", lost: "" })).toBe("on this mount");
  expect(describePods({ lost })).toBe("on this mount");
});
