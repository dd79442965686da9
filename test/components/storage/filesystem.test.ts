/** The commands that make a filesystem as declared. That Ceph accepts them is shown on machines. */
import { expect, test } from "vitest";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import {
  filesystemCommands,
  kind,
  recoveryCommands,
} from "#components/storage/kinds/ceph-filesystem/kind";
import { access, FakeSession } from "../kubernetes/fake-session";
import { after, documents, facts } from "./golden-cluster";

const pool = { copies: 3, minimum: 2 };
/** The filesystem as declared, which is also how facts.json has it. */
const wanted = {
  members: [],
  filesystem: "home",
  pools: { "cephfs.home.meta": pool, "cephfs.home.data": pool },
  failureDomains: { "cephfs.home.meta": "host", "cephfs.home.data": "host" },
  quotas: {},
  settings: {},
  ranks: 1,
  joinable: true,
  erase: false,
};

test("a filesystem is created once, and only differences are changed", () => {
  expect(filesystemCommands(wanted, facts)).toEqual([]);
  const none = { ...facts, pools: [], filesystems: [] };
  expect(filesystemCommands(wanted, none).map(({ command }) => command.prefix)).toEqual([
    ...["osd pool create", "osd pool set", "osd pool set"],
    ...["osd pool create", "osd pool set", "osd pool set"],
    // Each gets the rule for hosts.
    ...["osd pool set", "osd pool set"],
    "fs new",
  ]);
  const fewer = {
    ...wanted,
    pools: { ...wanted.pools, "cephfs.home.data": { copies: 2, minimum: 1 } },
  };
  expect(filesystemCommands(fewer, facts).map(({ command }) => command)).toEqual([
    { prefix: "osd pool set", pool: "cephfs.home.data", var: "size", val: "2" },
    { prefix: "osd pool set", pool: "cephfs.home.data", var: "min_size", val: "1" },
  ]);
  const failed = facts.filesystems.map((filesystem) => ({
    ...filesystem,
    ranks: 2,
    joinable: false,
  }));
  const repair = filesystemCommands(wanted, { ...facts, filesystems: failed });
  expect(repair.map(({ command }) => command)).toEqual([
    { prefix: "fs set", fs_name: "home", var: "max_mds", val: "1", yes_i_really_mean_it: true },
    { prefix: "fs set", fs_name: "home", var: "joinable", val: "true" },
  ]);
});

test("quotas that somebody has set are removed", () => {
  const pools = facts.pools.map((pool) =>
    pool.name === "cephfs.home.data" ? { ...pool, quota: "1024 bytes" } : pool,
  );
  const orders = filesystemCommands(wanted, { ...facts, pools });
  expect(orders.map(({ command }) => command)).toEqual([
    { prefix: "osd pool set-quota", pool: "cephfs.home.data", field: "max_bytes", val: "0" },
    { prefix: "osd pool set-quota", pool: "cephfs.home.data", field: "max_objects", val: "0" },
  ]);
});

const read = async (part: object) => {
  clearClusterCache();
  const stdout = JSON.stringify({ ...documents, ...part });
  const session = new FakeSession({ node1: { stdout } });
  return (await kind.read(session, { ...wanted, members: [access("node1")] }))!.inputs;
};
const dataPool = (changes: object) => {
  const pools = documents.osdDump.pools.map((pool) =>
    pool.pool_name === "cephfs.home.data" ? { ...pool, ...changes } : pool,
  );
  return { osdDump: { ...documents.osdDump, pools } };
};

// Broken by: reading only sizes. Without its mark, clients may list the files in a pool but not
// read or write them.
test("settings of a pool that somebody has changed are reported and reverted", async () => {
  expect((await read({})).settings).toEqual({});
  const changed = dataPool({
    application_metadata: { rbd: {} },
    pg_autoscale_mode: "off",
    flags_names: "hashpspool,nodelete,nosizechange",
    size: 2,
  });
  expect((await read(changed)).settings).toEqual({
    "cephfs.home.data": "nosizechange, autoscaling off, not marked as data of home",
  });
  const pool = "cephfs.home.data";
  expect(filesystemCommands(wanted, after(changed)).map(({ command }) => command)).toEqual([
    { prefix: "osd pool set", pool, var: "nosizechange", val: "false" },
    { prefix: "osd pool set", pool, var: "pg_autoscale_mode", val: "on" },
    {
      prefix: "osd pool application enable",
      pool,
      app: "cephfs",
      yes_i_really_mean_it: true,
    },
    { prefix: "osd pool application set", pool, app: "cephfs", key: "data", value: "home" },
    // Refused until the flag is gone.
    { prefix: "osd pool set", pool, var: "size", val: "3" },
  ]);
});

// Broken by: creating an empty pool of that name. The filesystem would keep the renamed one, which
// nothing manages.
test("a renamed pool gets its name back", async () => {
  const changed = dataPool({ pool_name: "evil" });
  expect(Object.keys((await read(changed)).pools)).toEqual(["evil", "cephfs.home.meta"]);
  expect(filesystemCommands(wanted, after(changed)).map(({ command }) => command)).toEqual([
    { prefix: "osd pool rename", srcpool: "evil", destpool: "cephfs.home.data" },
  ]);
});

// Broken by: creating a new one, which Ceph refuses since its pools are in use.
test("a renamed filesystem gets its name back", () => {
  const filesystems = facts.filesystems.map((filesystem) => ({ ...filesystem, name: "evil" }));
  const orders = filesystemCommands(wanted, { ...facts, filesystems });
  expect(orders.map(({ command }) => command)).toEqual([
    { prefix: "fs fail", fs_name: "evil", yes_i_really_mean_it: true },
    { prefix: "fs set", fs_name: "evil", var: "refuse_client_session", val: "true" },
    { prefix: "fs rename", fs_name: "evil", new_fs_name: "home", yes_i_really_mean_it: true },
    { prefix: "fs set", fs_name: "home", var: "refuse_client_session", val: "false" },
    { prefix: "fs set", fs_name: "home", var: "joinable", val: "true" },
  ]);
});

// Broken by: refusing, which ends the run. The files in the pools would be out of reach until
// somebody knew the commands.
test("a filesystem that was removed while its pools remain is recreated from them", () => {
  const orders = filesystemCommands(wanted, { ...facts, filesystems: [] });
  expect(orders.map(({ command, accept }) => [command.prefix, accept])).toEqual([["fs new", [22]]]);
  expect(recoveryCommands("home").map(({ command }) => command)).toMatchObject([
    { prefix: "fs new", fs_name: "home", force: true, recover: true },
    { prefix: "fs set", fs_name: "home", var: "joinable", val: "true" },
  ]);
});
