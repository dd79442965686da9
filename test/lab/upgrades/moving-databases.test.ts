/**
 * Databases that change hosts on the CephFS, on a site that 0.2.0 has converged and left with stale
 * pages. The test creates the site, and removes it. Not proved here: the kernel's driver, and a
 * host that crashes.
 */
import { rmSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { backupConstants } from "#components/data/backups/live/places";
import { invalidateCallback } from "#components/storage/live/fuse-options";
import { bookOn } from "../support/book";
import { Ledger, ledgerRelease } from "../support/cephfs/ledger";
import { consistencyTests, mounterOf } from "../support/cephfs/matrix";
import { inventoryOf, kubernetes } from "../support/own-site";
import { expectNothingLost } from "../support/released";
import { releasedProject, releasedSite, updateCroft } from "../support/released-project";
import { LabSite } from "../support/site";

const [stack, commit] = ["moving", "e2896ccf"];

// With two nodes, the drain of the first can only move pods to one that still has its old mount.
const inventory = inventoryOf(
  stack,
  { node1: ["control-plane", "worker", "storage"], node2: ["worker", "storage"] },
  {
    kubernetes,
    storage: {
      version: "20.2.4",
      replicas: 2,
      filesystem: { name: "home", mountPoint: "/srv/home" },
    },
    backups: { to: "node1:/srv/backups", folders: ["/srv/home/notes"], releases: { ledger: {} } },
    releases: { ledger: ledgerRelease },
  },
);

let project: string;
let site: LabSite;
const ledger = new Ledger(() => site);
const { croft, must } = bookOn(() => site, stack);

beforeAll(async () => {
  LabSite.declare(stack, inventory);
  project = releasedProject(commit, stack);
  site = await releasedSite(project, stack);
  await site.up();
});
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(project, { recursive: true });
});

const note = "/srv/home/notes/note";
const warning = "may have stale data";

/**
 * Fills a host's page cache with these files. They stay open, since Ceph would otherwise forget
 * them after some minutes.
 */
const cache = (host: string, folder: string) =>
  site.on(
    host,
    `set -e; files=$(find ${folder} -type f); cat $files >/dev/null
    systemd-run -q --collect -p RuntimeMaxSec=900 bash -c 'for file; do exec {held}<"$file"; done; sleep 900' - $files`,
  );

/** Overwrites a file from the other host, after this one has read it. */
async function makeStale(host: string, other: string, file: string): Promise<void> {
  await site.on(host, `mkdir -p /srv/home/notes; printf old >${file}`);
  await cache(host, file);
  // With the old mtime, since libfuse 3 would notice a new one.
  await site.on(
    other,
    `touch -r ${file} /run/mtime; printf new | dd of=${file} conv=notrunc,fsync status=none; touch -r /run/mtime ${file}`,
  );
}

async function restoreNote() {
  const said = await must("restore", "node1", note, "--to", "/var/tmp/restored", "--yes");
  const text = await site.on("node1", "cat /var/tmp/restored/note");
  return { text, warns: said.includes(warning) };
}

test("0.2.0 backs up stale bytes", async () => {
  await ledger.create();
  await makeStale("node1", "node2", note);
  // Borg leaves the newest file out of its files cache.
  await site.on("node1", "sleep 1; echo newest >/srv/home/notes/newest");
  await ledger.onlyOn("node1", () => site.on("node1", "systemctl start croft-backup"));
  expect(await site.on("node2", `cat ${note}`)).toBe("new");
  expect(await restoreNote()).toEqual({ text: "old", warns: false });
});

// Broken by: draining node1 while node2 still keeps its pages when a file is opened.
test("the upgrade moves the databases to a host that has cached their old files, and loses nothing", async () => {
  await cache("node2", "/srv/home/volumes/ledger");
  await ledger.update();
  updateCroft(project);
  const shown = await site.preview();
  expectNothingLost(shown);
  // The drain of node2 waits for this lock, as it would for a backup.
  const { BACKUP_HOME, RELEASES_LOCK } = backupConstants;
  await site.on(
    "node2",
    `mkdir -p ${BACKUP_HOME}; systemd-run -q -u pause flock ${RELEASES_LOCK} sleep 900`,
  );
  const up = site.tryUp();
  try {
    await expect
      .poll(() => ledger.nodes(), { timeout: 720_000, interval: 2000 })
      .toBe("node2 node2");
    expect(await site.on("node2", "ps -o args= -C ceph-fuse")).not.toContain(invalidateCallback);
    await ledger.expectCommitted();
    await ledger.update();
  } finally {
    await site.on("node2", "systemctl stop pause");
    await up;
  }
  const { code, steps, output } = await up;
  expect([code, new Set(steps)], output).toEqual([0, new Set(shown)]);
  await ledger.expectCommitted();
  await site.quiet(300);
});

test("`restore` warns of the old backups, and the next one reads unchanged files again", async () => {
  expect(await restoreNote()).toEqual({ text: "old", warns: true });
  expect((await croft("restore", "--release", "ledger")).said).toContain(warning);
  await ledger.moveTo("node1");
  await ledger.onlyOn("node1", () => site.on("node1", "systemctl start croft-backup"));
  expect(await restoreNote()).toEqual({ text: "new", warns: false });
});

describe("the mounts afterwards", () => {
  const host = (name: string) => mounterOf(() => site, name);
  consistencyTests(host("node1"), host("node2"));
});

test.each([
  [1, "stop"],
  [2, "kill"],
  [3, "stop"],
])("round trip %i, by a %s, keeps every committed value", async (_, how) => {
  for (const [from, to] of [
    ["node1", "node2"],
    ["node2", "node1"],
  ] as const) {
    await ledger.update();
    await (how === "kill" ? ledger.killAndMove(from, to) : ledger.moveTo(to));
    await ledger.expectCommitted();
    const log = await ledger.kubectl("logs deployment/db -c db");
    expect(log.includes("crash recovery"), log).toBe(how === "kill");
  }
});

test("a backup on node1 has what the databases have committed on node2", async () => {
  const backUp = () => ledger.onlyOn("node2", () => must("backup", "--release", "ledger"));
  await ledger.moveTo("node2");
  await backUp();
  await ledger.update();
  await backUp();
  const backedUp = ledger.committed;
  await ledger.update();
  expect(await must("restore", "--release", "ledger", "--yes")).not.toContain(warning);
  ledger.committed = backedUp;
  await ledger.expectCommitted();
  await site.quiet(300);
});
