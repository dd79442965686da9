/**
 * Which disks a preview refuses. That Ceph creates an OSD on an accepted one is shown on machines.
 */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import type { HostAccess } from "#provider/access";
import { READ_DISK } from "#components/storage/live/disk";
import { clearClusterCache } from "#components/storage/live/read-cluster";
import type { Script } from "#provider/kind";
import { addCommands, clearLeftovers } from "#components/storage/kinds/ceph-osd/add";
import { CLEAR_LABELS, kind } from "#components/storage/kinds/ceph-osd/kind";
import { begun, FakeSession } from "../kubernetes/fake-session";
import { documents, facts, text } from "./golden-cluster";
import { osdInputs } from "./osd-inputs";

/** A host with this disk, and a cluster whose read exits with this code. */
class Storage extends FakeSession {
  constructor(
    private readonly disk: object,
    private readonly code = 0,
    cluster = text,
  ) {
    clearClusterCache();
    super({ node1: { stdout: cluster } });
  }

  override async probe(host: HostAccess, script?: Script) {
    const answer = await super.probe(host);
    return script?.text === READ_DISK
      ? { ...answer, stdout: JSON.stringify(this.disk) }
      : { ...answer, code: this.code };
  }
}

const inputs = { ...osdInputs, fsid: facts.fsid };
const bluestore = (osd: string) => {
  return { real: "/dev/sdx", holds: "bluestore", fsid: facts.fsid, osd };
};
const known = facts.osds[0]!.uuid;
const refusal =
  "node1: /dev/disk/by-id/d holds an OSD that was removed from this cluster; " +
  "to discard its data, run: wipefs --all /dev/sdx";

// Broken by: leaving the check to the run, after the preview has promised the OSD.
test.each<[string, Storage, string[]]>([
  ["an empty disk", new Storage({ holds: "" }), []],
  ["an OSD of the cluster", new Storage(bluestore(known)), []],
  ["an OSD that was purged", new Storage(bluestore("gone")), [refusal]],
  ["an OSD of a cluster that no longer exists", new Storage(bluestore("gone"), 3), [refusal]],
  ["an OSD of a cluster that does not answer", new Storage(bluestore("gone"), 4), []],
])("refusals for %s", async (_, session, refusals) => {
  clearClusterCache();
  expect(await kind.refuse!(session, inputs)).toEqual(refusals);
});

const broken = [
  ["that cannot be read", { real: "/dev/sdx", holds: "unreadable", error: "Input/output error" }],
  ["that is gone", { holds: "missing" }],
] as const;

// Broken by: looking for the OSD only on its disk. Nobody would ever remove it from the cluster.
test.each(broken)("the OSD of a disk %s shows as down, and is removed", async (_, disk) => {
  const session = new Storage(disk);
  const noted = { ...inputs, uuid: known };
  const live = await kind.read(session, noted);
  expect(live?.inputs).toMatchObject({ uuid: known, up: false, in: true });
  expect(await kind.read(session, inputs)).toBeUndefined();
  expect(await kind.refuse!(session, noted, live!.inputs)).toEqual([
    expect.stringMatching(/^node1: .*; if it is broken, write the new disk in its place/),
  ]);
});

test("a read notes which OSD is on the disk", async () => {
  const live = await kind.read(new Storage(bluestore(known)), inputs);
  expect(live?.inputs).toMatchObject({ uuid: known, up: true });
});

/** Two copies, and the OSD of node1 down. */
const reduced = JSON.stringify({
  ...documents,
  osdDump: {
    pools: documents.osdDump.pools.map((pool) => ({ ...pool, size: 2 })),
    osds: documents.osdDump.osds.map((osd, id) => ({ ...osd, up: id === 0 ? 0 : 1 })),
  },
  status: {
    ...documents.status,
    health: {
      status: "HEALTH_WARN",
      checks: { OSD_DOWN: { summary: { message: "1 osds down" } } },
    },
  },
});

// Broken by: waiting first until no OSD is down, which this one will stay, or leaving it to the
// orchestrator to mark it out.
test("an OSD whose disk has failed is removed at once, and the disk is left alone", async () => {
  const session = new Storage({ holds: "missing" }, 0, reduced);
  await begun(session, kind.delete(session, { ...inputs, uuid: known, erase: true }), 1);
  expect(JSON.parse(session.ran[0]!.stdin)).toMatchObject([
    { command: { prefix: "osd out", ids: ["0"] } },
    { command: { prefix: "orch osd rm", osd_id: ["0"], zap: false } },
  ]);
});

// Broken by: leaving it there, or leaving it to the orchestrator, which does not know the daemons
// of a new host. The new OSD gets the same number, and would be assigned to the old daemon.
test.each([
  ["there is one", "osd.1\n", [["orch daemon rm", ["osd.1"]]]],
  ["there is none", "", []],
])("a purged OSD's daemon is removed: %s", async (_, leftovers, expected) => {
  clearClusterCache();
  const session = new FakeSession({ node1: { stdout: text, leftovers } });
  await clearLeftovers(session, inputs, { real: "/dev/sdx", holds: "" });
  const [asked, removed] = session.ran;
  const orders = JSON.parse(asked?.stdin ?? "[]") as {
    command: { prefix: string; names: string[] };
  }[];
  expect(orders.map(({ command }) => [command.prefix, command.names])).toEqual(expected);
  expect(removed?.script.vars?.["names"] ?? "").toBe(leftovers.trim());
});

// Broken by: the plain command, for which Ceph 20 stores a service that takes empty disks by
// itself.
test("Ceph 20 adds an OSD under an unmanaged service, which does not stay", () => {
  const on = (version: string) => addCommands("a", "/dev/sdx", { versions: { [version]: 1 } });
  expect(on("18.2.7")).toMatchObject([{ command: { svc_arg: "a:data_devices=/dev/sdx" } }]);
  expect(on("20.2.4")).toMatchObject([
    { input: expect.stringContaining("service_id: croft\nunmanaged: true\n") },
    { command: { svc_arg: "a:data_devices=/dev/sdx,service_id=croft", method: "raw" } },
    { command: { prefix: "orch rm", service_name: "osd.croft" } },
  ]);
});

test("copies of a label are cleared, and nothing else", () => {
  const script = `real=$(mktemp)
printf 'bluestore block device' | dd of="$real" bs=1M seek=1024 status=none
printf 'other' | dd of="$real" bs=1M seek=10240 status=none
(${CLEAR_LABELS}
)
for at in 1024 10240; do dd if="$real" bs=1M skip=$at count=1 status=none | tr -d '\\0'; done
rm "$real"`;
  expect(execFileSync("sh", ["-c", script], { encoding: "utf8" })).toBe("other");
});
