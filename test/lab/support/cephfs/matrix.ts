/**
 * Every way to write a file, against every way to read it. A process that opens a file sees all
 * that another host wrote before closing it, processes on one host see each other's writes at once,
 * and locks work between hosts. What a file that stays open reads depends on the reader's driver,
 * and taking a lock does not refresh it:
 *
 *     the other host                  ceph-fuse 16   ceph-fuse 18   kernel
 *                                     (Debian 12)    (Debian 13)    (Debian 12)
 *     overwrites or truncates         stale          correct        correct
 *     overwrites, restores the mtime  stale          stale          correct
 *     empties and rewrites            stale          correct        the first read is empty
 *     appends                         correct        correct        correct
 *
 * A file that stays mapped on several hosts is not coherent with any driver. With the kernel's, a
 * writer that uses `mmap` must call `msync` if another host has the file open. Hosts that append at
 * the same time can overwrite each other's lines, unless they lock before they open the file.
 */
import { randomUUID } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import type { LabSite } from "../site";
import { type FileClient, startClient } from "./client";

/**
 * A file of "aaaa" is written twice, since Ceph changes the clients' capabilities at the first
 * conflict.
 */
const inPlace = { written: ["b", "c"], contents: ["baaa", "caaa"] };
const whole = (...contents: string[]) => ({ written: contents, contents });

/** By function of client.py. */
const writes = {
  plain: inPlace,
  direct: inPlace,
  mapped: inPlace,
  msynced: inPlace,
  backdated: inPlace,
  append: { written: ["b", "c"], contents: ["aaaab", "aaaabc"] },
  truncate: whole("aaa", "aa"),
  rewrite: whole("bbbb", "cccc"),
  rename: whole("bbbb", "cccc"),
};
type Write = keyof typeof writes;
type Read = "read" | "read_mapped" | "read_held";

/** The writes that a reader with a warm cache does not see at once. */
async function missedWrites(writer: FileClient, reader: FileClient, read: Read): Promise<string[]> {
  const missed = new Set<string>();
  for (const [write, { written, contents }] of Object.entries(writes)) {
    const file = randomUUID();
    await writer.call("rewrite", file, "aaaa");
    expect(await reader.call(read, file)).toBe("aaaa");
    for (const [round, letters] of written.entries()) {
      // The last read may have emptied the cache when it reached the end of the file.
      await reader.call(read, file);
      await writer.call(write, file, letters);
      // An open file stays the same file when another takes its name.
      const expected = write === "rename" && read === "read_held" ? "aaaa" : contents[round];
      if ((await reader.call(read, file)) !== expected) missed.add(write);
    }
    if (read === "read_held" && (await reader.call("read", file)) !== contents.at(-1))
      missed.add(`${write} (even if opened again)`);
  }
  return [...missed];
}

/** The writes of another host that an open file may miss, by the reader's driver. */
const documentedLimits = {
  libfuse2: ["plain", "direct", "mapped", "msynced", "backdated", "truncate", "rewrite"],
  libfuse3: ["backdated"],
  // The first read finds the file empty, whichever driver has written it.
  kernel: ["rewrite"],
} satisfies Record<string, Write[]>;

/** A machine that has the CephFS at /srv/home. */
export interface Mounter {
  /** The arguments of ssh. */
  login(): Promise<readonly string[]>;
  sh(text: string): Promise<string>;
}

export const mounterOf = (site: () => LabSite, host: string): Mounter => ({
  login: () => site().loginTo(host),
  sh: (text) => site().on(host, text),
});

async function driverOf(machine: Mounter): Promise<keyof typeof documentedLimits> {
  if ((await machine.sh("findmnt -no FSTYPE /srv/home")).trim() === "ceph") return "kernel";
  const libraries = await machine.sh("ldd /usr/bin/ceph-fuse");
  return libraries.includes("libfuse3") ? "libfuse3" : "libfuse2";
}

/** A client on each machine, in a folder that is removed after the test. */
async function clientsOn(mounter: Mounter, other: Mounter): Promise<[FileClient, FileClient]> {
  const folder = `/srv/home/consistency-${randomUUID()}`;
  const first = startClient(await mounter.login(), folder);
  const second = startClient(await other.login(), folder);
  onTestFinished(async () => {
    await Promise.all([first.end(), second.end()]);
    await mounter.sh(`rm -r ${folder}`);
  });
  return [first, second];
}

/** The tests of what `own` reads after its own writes, and after those of `other`. */
export function consistencyTests(own: Mounter, other: Mounter): void {
  // Broken by: ceph-fuse's object cache, which misses a write with O_DIRECT.
  test.each(["read", "read_mapped", "read_held"] as const)(
    "a host sees its own writes (%s)",
    async (read) => expect(await missedWrites(...(await clientsOn(own, own)), read)).toEqual([]),
  );

  // Broken by: keeping the kernel's page cache when a file is opened.
  test.each(["read", "read_mapped"] as const)(
    "a reopened file has the writes of another host (%s)",
    async (read) => expect(await missedWrites(...(await clientsOn(other, own)), read)).toEqual([]),
  );

  test("a file that is held open has the writes of another host, within the documented limits", async () => {
    const driver = await driverOf(own);
    const missed = await missedWrites(...(await clientsOn(other, own)), "read_held");
    console.log(`An open file on ${driver} has missed: ${missed.join(", ") || "nothing"}`);
    // While another host has the file open, the kernel's driver sends mapped pages only at msync or
    // with its periodic writeback.
    const unsent =
      (await driverOf(other)) === "kernel" ? ["mapped", "mapped (even if opened again)"] : [];
    expect([...documentedLimits[driver], ...unsent]).toEqual(expect.arrayContaining(missed));
  });

  // A backup opens the files of a running database, and each open makes the kernel drop their
  // pages.
  test("opening a file loses nothing that another process writes to its mapped pages", async () => {
    const [writer, reader] = await clientsOn(own, own);
    await writer.call("rewrite", "file", "a");
    const reopen = async () => {
      for (let n = 0; n < 200; n++) await reader.call("read", "file");
      await reader.call("rewrite", "done", "");
    };
    const [lost] = await Promise.all([writer.call("count_mapped", "file", "done"), reopen()]);
    expect(lost).toBe("0");
  });

  test.each(["flock", "lockf"])("a lock excludes another host (%s)", async (call) => {
    const [first, second] = await clientsOn(own, other);
    const lock = (client: FileClient) => client.call("lock", "file", call);
    await first.call("rewrite", "file", "a");
    expect([await lock(first), await lock(second)]).toEqual(["granted", "refused"]);
    await first.call("close", "file");
    await expect.poll(() => lock(second), { timeout: 30_000 }).toBe("granted");
    expect(await lock(first)).toBe("refused");
    await second.end();
    await expect.poll(() => lock(first), { timeout: 30_000 }).toBe("granted");
  });

  test.each(["delete", "wal"])("hosts take turns with SQLite (journal mode %s)", async (mode) => {
    const [first, second] = await clientsOn(own, other);
    const setUp = ["create table t(x)", `pragma journal_mode=${mode}`];
    expect(await first.call("sql", "db", ...setUp)).toBe(mode);
    for (const [row, client] of [first, second, first, second].entries())
      await client.call("sql", "db", `insert into t values (${row})`);
    for (const client of [first, second])
      expect(await client.call("sql", "db", "select x from t")).toBe("0 1 2 3");
  });

  // Broken by: fuse_disable_pagecache. Each process that opens the WAL's index also drops the pages
  // that the others have mapped.
  test("processes on one host share SQLite's WAL", async () => {
    const [first, second] = await clientsOn(own, other);
    await first.call("sql", "db", "pragma journal_mode=wal", "create table t as select 0 as x");
    await first.call("sql_in_parallel", "db", "update t set x = x + 1", "90");
    expect(await second.call("sql", "db", "select x from t")).toBe("90");
  });
}
