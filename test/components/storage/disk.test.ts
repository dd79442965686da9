/**
 * What is on a disk, reported by the real script for files in place of disks. Partitions and
 * holders need a block device, so the lab's tests cover them.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { READ_DISK, diskRefusal, parseDisk } from "#components/storage/live/disk";
import { needs } from "../../support/prerequisites";

needs("python");

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "croft-disk-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function disk(name: string, content: Buffer | string = ""): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  truncateSync(path, 16 * 2 ** 20);
  return path;
}

function inspect(path: string) {
  const env = { ...process.env, disk: path };
  return parseDisk(execFileSync("sh", ["-c", READ_DISK], { env, encoding: "utf8" }));
}

const own = "58008053-45af-86fa-9751-e7f6148e6658";
const other = "11111111-45af-86fa-9751-e7f6148e6658";

test("an empty disk is accepted", () => {
  const found = inspect(disk("empty"));
  expect(found).toMatchObject({ holds: "" });
  expect(diskRefusal(found, "/dev/disk/by-id/a", own)).toBeUndefined();
});

test("a missing disk is refused", () => {
  const found = inspect(join(folder, "none"));
  expect(diskRefusal(found, "/dev/disk/by-id/a", own)).toBe("/dev/disk/by-id/a does not exist");
});

// Broken by: a traceback, which would end every preview. Reading the beginning of a process's
// memory is an I/O error too.
test("a disk that answers with errors is reported", () => {
  const found = inspect("/proc/self/mem");
  expect(found).toMatchObject({ holds: "unreadable", error: "Input/output error" });
  expect(diskRefusal(found, "/dev/disk/by-id/a", own)).toBe(
    "/dev/disk/by-id/a cannot be read: Input/output error",
  );
});

// Broken by: checking for partitions only.
test("a disk with a filesystem is refused, with the command that empties it", () => {
  const path = disk("ext4");
  execFileSync("/sbin/mkfs.ext4", ["-q", "-F", path]);
  const found = inspect(path);
  expect(found.holds).toBe("signatures ext4");
  expect(diskRefusal(found, "/dev/disk/by-id/a", own)).toBe(
    `/dev/disk/by-id/a is not empty (signatures ext4); to discard its data, run: wipefs --all ${path}`,
  );
});

// The label of a real OSD: golden/storage/SOURCES.md.
test("an OSD of this cluster is accepted, and one of another cluster refused", () => {
  const label = readFileSync(
    resolve(__dirname, "../../golden/storage/bluestore-label.base64"),
    "utf8",
  );
  const found = inspect(disk("osd", Buffer.from(label, "base64")));
  expect(found).toMatchObject({
    holds: "bluestore",
    osd: "539a35ad-7be2-46b8-b746-6c4b5670a767",
    fsid: own,
  });
  expect(diskRefusal(found, "/dev/disk/by-id/a", own)).toBeUndefined();
  expect(diskRefusal(found, "/dev/disk/by-id/a", other)).toBe(
    `/dev/disk/by-id/a holds an OSD of another Ceph cluster (${own}); to discard its data, zap it there`,
  );
});
