/** When Ceph can be used by whatever depends on it. */
import { expect, test } from "vitest";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import { kind, obstacles } from "#components/storage/kinds/ceph-health/kind";
import { leave } from "#components/storage/kinds/ceph-osd/locate";
import { oneAtATime } from "#components/storage/live/health-gate";
import { access, FakeSession } from "../kubernetes/fake-session";
import { after, documents, facts } from "./golden-cluster";

const status = (
  health: string,
  checks: Readonly<Record<string, string>> = {},
  states: Readonly<Record<string, number>> = { "active+clean": 49 },
) => ({
  ...documents.status,
  health: {
    status: health,
    checks: Object.fromEntries(
      Object.entries(checks).map(([code, message]) => [code, { summary: { message } }]),
    ),
  },
  pgmap: {
    pgs_by_state: Object.entries(states).map(([state_name, count]) => ({ state_name, count })),
  },
});

const slow = { BLUESTORE_SLOW_OP_ALERT: "1 OSD(s) experiencing slow operations in BlueStore" };
const [home] = facts.filesystems;

// Broken by: waiting for HEALTH_OK. One slow operation on a USB disk warns for a day.
test.each<[string, object, string | undefined]>([
  ["a healthy cluster", status("HEALTH_OK"), undefined],
  ["a slow disk", status("HEALTH_WARN", slow), undefined],
  [
    "data with fewer copies, but enough",
    status("HEALTH_WARN", {}, { "active+undersized+degraded": 3, "active+clean": 46 }),
    undefined,
  ],
  [
    "data with fewer copies than the minimum, and some on no running disk",
    status("HEALTH_WARN", {}, { "undersized+degraded+peered": 3, "stale+active+clean": 2 }),
    "waiting for Ceph: 5 placement groups are not active",
  ],
  [
    "an error",
    status("HEALTH_ERR", { OSD_FULL: "1 full osd(s)", ...slow }),
    "waiting for Ceph: HEALTH_ERR: 1 OSD(s) experiencing slow operations in BlueStore; 1 full osd(s)",
  ],
])("the next layer after %s", (_, now, waited) =>
  expect(obstacles(after({ status: now }))).toBe(waited),
);

test("keys of the old type hold up nothing, and hide no other error", () => {
  const waited = (...codes: string[]) => {
    const checks = Object.fromEntries(
      codes.map((message) => [message, { severity: "HEALTH_ERR", summary: { message } }]),
    );
    return obstacles(
      after({ status: { ...documents.status, health: { status: "HEALTH_ERR", checks } } }),
    );
  };
  expect(waited("AUTH_INSECURE_SERVICE_KEY_TYPE")).toBeUndefined();
  expect(waited("AUTH_INSECURE_SERVICE_KEY_TYPE", "PG_DAMAGED")).toContain("PG_DAMAGED");
});

test("the next layer waits for a metadata server", () =>
  expect(obstacles({ ...facts, filesystems: [{ ...home!, active: false }] })).toBe(
    "waiting for Ceph: no metadata server serves home",
  ));

test("a warning is shown, and is neither a difference nor waited for", async () => {
  clearClusterCache();
  const stdout = JSON.stringify({ ...documents, status: status("HEALTH_WARN", slow) });
  const session = new FakeSession({ node1: { stdout } });
  const declared = { members: [access("node1")], gate: "storage", status: "HEALTH_OK" };
  await kind.create(session, declared);
  expect(await kind.read(session, declared)).toEqual({
    inputs: declared,
    warnings: [`Ceph warns: ${slow.BLUESTORE_SLOW_OP_ALERT}`],
  });
});

// Broken by: waiting ten minutes, as for errors that pass.
test.each([
  [
    0.0003,
    "Ceph accepts no more writes, since its disks count as full at 0.03 % instead of 95 %; to restore the limits, run on node1: " +
      "cephadm shell -- sh -c 'ceph osd set-full-ratio 0.95; ceph osd set-backfillfull-ratio 0.9; ceph osd set-nearfull-ratio 0.85'",
  ],
  [
    0.95,
    "Ceph accepts no more writes, since a disk has reached 95 %: delete data, or add disks to the inventory " +
      "(each host needs room for a whole copy) and let Ceph move data there",
  ],
])("disks that are full at %d are explained, and end the run at once", async (ratio, advice) => {
  clearClusterCache();
  const stdout = JSON.stringify({
    ...documents,
    status: status("HEALTH_ERR", { OSD_FULL: "3 full osd(s)" }),
    osdDump: { ...documents.osdDump, full_ratio: Math.fround(ratio) },
  });
  const session = new FakeSession({ node1: { stdout } });
  const declared = { members: [access("node1")], gate: "storage", status: "HEALTH_OK" };
  const live = (await kind.read(session, declared))!;
  expect(live.warnings).toEqual([advice, "Ceph warns: 3 full osd(s)"]);
  await expect(kind.update(session, live.inputs, declared, ["status"])).rejects.toThrow(advice);
  expect(session.ran).toEqual([]);
});

/** A cluster whose osd.1 is filled so far. */
function filled(utilization: number, more: object = {}): FakeSession {
  clearClusterCache();
  const bytes = { ".mgr": 2 ** 20, "cephfs.home.meta": 2 ** 29, "cephfs.home.data": 7 * 2 ** 30 };
  const pools = Object.entries(bytes).map(([name, stored]) => ({ name, stats: { stored } }));
  const nodes = [
    { id: 0, utilization: 20 },
    { id: 1, utilization },
  ];
  const stdout = JSON.stringify({ ...documents, osdDf: { nodes }, df: { pools }, ...more });
  return new FakeSession({ node1: { stdout } });
}

const members = [access("node1")];
const crowded = `osd.1 of ${facts.osds[1]!.machine}`;

// Broken by: the average of all disks.
test("one disk is warned of from 75 % on, which is neither a difference nor waited for", async () => {
  const declared = { members, gate: "storage", status: "HEALTH_OK" };
  expect(await kind.read(filled(74.9), declared)).toEqual({ inputs: declared, warnings: [] });
  await kind.create(filled(75), declared);
  expect(await kind.read(filled(75), declared)).toEqual({
    inputs: declared,
    warnings: [
      `Ceph stops all writes when a disk reaches 95 %: ${crowded} is 75 % full; CephFS home holds 7.5 GiB; delete data, ` +
        "or add disks to the inventory (each host needs room for a whole copy) and let Ceph move data there",
    ],
  });
});

// Broken by: waiting for hours.
test("data that has no room to move to ends the wait for it, and holds up nothing else", async () => {
  const stuck = (checks = {}) =>
    filled(91, {
      status: status("HEALTH_WARN", { PG_BACKFILL_FULL: "a", OSD_BACKFILLFULL: "b", ...checks }),
      osdDump: {
        ...documents.osdDump,
        pools: documents.osdDump.pools.map((pool) => ({ ...pool, size: 2 })),
      },
    });
  const said = `Ceph has no room for the data that it has to move: ${crowded} is 91 % full`;
  const work = () => Promise.resolve("done");
  await expect(leave(stuck(), members, 0, false)).rejects.toThrow(said);
  await expect(oneAtATime(stuck({ PG_DEGRADED: "c" }), members, work)).rejects.toThrow(said);
  expect(await oneAtATime(stuck(), members, work)).toBe("done");
});
