/**
 * The decisions of `croft host replace` about Ceph. test/lab/recovery has the storage hosts and the
 * lost Ceph on machines.
 */
import { expect, test } from "vitest";
import { chooseDisks, type DiskSituation } from "#commands/host/ceph/disks";
import { lostDataFault, withoutBackup } from "#commands/host/ceph/plan";
import { parseHost } from "#commands/host/command";
import { lineOf, type ReplaceArgs } from "#commands/host/propose";
import { planTransfers, volumesOnCeph } from "#commands/host/transfers";
import type { DiskFacts } from "#components/storage/live/disk";
import type { ClusterFacts } from "#components/storage/live/facts";
import type { Site } from "#inventory/site";
import { siteOf } from "./site";

const trio = ["a", "b", "c"].map(
  (name) => `${name},control-plane,worker,storage,/dev/disk/by-id/${name}`,
);
const site = siteOf(
  trio,
  `releases:
  wiki:
    image: "a:1"
    host: a
    volumes: { /db: 1Gi, /fast: { size: 1Gi, local: true }, /films: { path: /srv/home/films } }`,
  "c:/srv/backups",
);

test("the line that continues a replacement has its disks", () => {
  const line = "a me@192.168.1.14,/dev/disk/by-id/x,/dev/disk/by-id/y";
  const args = parseHost(["replace", ...line.split(" "), "--stack", "home"]) as ReplaceArgs;
  expect(lineOf(args)).toBe(line);
});

const onMachine: Record<string, DiskFacts> = {
  empty: { real: "/dev/sda", holds: "" },
  "alias-of-empty": { real: "/dev/sda", holds: "" },
  spare: { real: "/dev/sdb", holds: "" },
  own: { real: "/dev/sdc", holds: "bluestore", osd: "own-osd" },
  stale: { real: "/dev/sdd", holds: "bluestore", osd: "purged-osd" },
  used: { real: "/dev/sde", holds: "signatures ext4", free: "wipefs --all /dev/sde" },
};

/** @param answer undefined if there is no terminal */
async function disksFor(situation: Partial<DiskSituation>, answer?: string) {
  const chosen = await chooseDisks(
    {
      ...{ host: "a", named: [], declared: ["gone"], osds: ["own-osd"] },
      emptyBytes: { "alias-of-empty": 2 ** 30, spare: 2 ** 30 },
      inspect: (path) => Promise.resolve(onMachine[path] ?? { holds: "missing" }),
      ...situation,
    },
    { say: () => undefined, ...(answer && { ask: () => Promise.resolve(answer) }) },
  );
  return chosen.map(({ path, osd }) => [path, osd ?? []].flat().join(" "));
}

test.each([
  ["the named ones", { named: ["spare"] }, ["spare"]],
  ["the declared ones", { declared: ["empty", "own"] }, ["empty", "own own-osd"]],
])("Ceph gets disks without a question: %s", async (_, situation, expected) =>
  expect(await disksFor(situation)).toEqual(expected),
);

test("other empty disks need the owner's consent, and each is offered once", async () => {
  const situation = { declared: ["empty", "own", "gone"] };
  expect(await disksFor(situation, "yes")).toEqual(["empty", "own own-osd", "spare"]);
  await expect(disksFor(situation, "no")).rejects.toThrow("a USER@ADDRESS,empty");
  await expect(disksFor(situation)).rejects.toThrow("needs your decision");
});

test.each([
  [{ named: ["used"] }, "used is not empty (signatures ext4); to discard its data, run: wipefs"],
  [
    { named: ["stale"] },
    "cannot use for this host; to discard its data, run: wipefs --all /dev/sdd",
  ],
  [{ named: ["own"] }, "needs the path that the inventory has"],
  [{ declared: ["own"], osds: [], emptyBytes: {} }, "The new a has no empty disk for Ceph"],
])("no disk with data is taken: %j", (situation, error) =>
  expect(disksFor(situation, "yes")).rejects.toThrow(error),
);

test.each([
  ["one of three replicas is gone", 3, "a", [], 0, false],
  ["two of three are, and block their data until Ceph has copied it", 3, "ab", [], 8, false],
  ["two of two are", 2, "ab", [], 8, true],
  ["both hosts have died, and Ceph has copied their data in between", 2, "ab", [], 0, false],
  ["the only one is", 1, "a", [], 8, true],
  ["the only one is on a disk of the new machine", 1, "a", ["osd-a"], 8, false],
])(
  "a replacement is refused only if data may be lost: %s",
  (_, size, down, kept, inactive, isLost) => {
    const osds = ["a", "b", "c"].map((machine) => ({
      ...{ machine, uuid: `osd-${machine}` },
      up: !down.includes(machine),
    }));
    const facts = { osds, pools: [{ size }], inactive } as unknown as ClusterFacts;
    expect(lostDataFault(site, facts, ["a"], kept)).toEqual(
      isLost
        ? expect.stringMatching(/Start such a host.*replace a root@ADDRESS b root@ADDRESS c root@/)
        : undefined,
    );
  },
);

test("the claims and paths on the CephFS are lost with Ceph, and not with a host", () => {
  const namesOf = (volumes: readonly object[]) =>
    volumes.flatMap((volume) => ("name" in volume ? volume.name : []));
  expect(namesOf(volumesOnCeph(site, {}))).toEqual(["wiki-db", "/srv/home/films"]);
  expect(namesOf(planTransfers(site, ["a"], {}))).toEqual(["wiki-fast"]);
});

test("what a new Ceph does not get back is named", () => {
  const withMore = {
    ...site,
    backups: {
      ...site.backups,
      folders: ["/srv/vault"],
      releases: [{ name: "wiki", before: {}, volumes: { "/srv/home/films": "none" } }],
    },
    storage: {
      ...site.storage,
      objects: { users: ["photos"] },
      virtualDisks: ["scratch", "vault"].map((name) => ({ name, mountPoint: `/srv/${name}` })),
    },
  } as unknown as Site;
  expect(withoutBackup(withMore)).toEqual([
    "/srv/home/films of wiki",
    "the virtual disk scratch",
    "the virtual disk vault, until you restore it with `npx croft restore HOST /srv/vault`",
    "the buckets of photos",
    "whatever /srv/home has outside the volumes of releases",
  ]);
});
