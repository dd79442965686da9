/**
 * The dialogue, and what is compared. That Borg restores the files is shown in
 * test/lab/backups/hosts.test.ts.
 */
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { restore, type RestoreArgs } from "#commands/restore/restore";
import { StandInHost } from "../../components/kubernetes/stand-in-host";
import { smallSite } from "../../support/site";
import { needs } from "../../support/prerequisites";

needs("python");

const to = { host: "gate2", folder: "/srv/kept" };
const backups = { to, folders: ["/etc"], keep: { daily: 1, weekly: 1, monthly: 1 } };
const site = smallSite({ backups });

const starts = ["2026-11-30T02:13:05.000000", "2026-12-01T02:13:06.000000"];
const archives = starts.map((start, n) => ({ name: `backup${n}`, start }));

/** The folder that was backed up, with files a and b. */
let folder: string;
let host: StandInHost;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "croft-restore-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const time = "2026-11-29T10:00:00.500000";
  const kept = [
    { type: "d", path: folder, mtime: time, size: 0, source: "" },
    { type: "-", path: `${folder}/a`, mtime: time, size: 3, source: "" },
    { type: "-", path: `${folder}/b`, mtime: time, size: 3, source: "" },
    { type: "l", path: `${folder}/c`, mtime: time, size: 1, source: "a" },
  ].map((file) => JSON.stringify({ ...file, path: file.path.slice(1) }));
  // As Borg 1.2.4 answers.
  const borg = `case $* in
  *{type}*) for n in $(seq 12); do echo "- 262144 '$n'"; done ;;
  *--json-lines*nothing*) ;;
  *--json-lines*) printf '%s\\n' '${kept.join("' '")}' ;;
  *--json*) echo '${JSON.stringify({ archives })}' ;;
  extract*) echo "$PWD $*" >"$host/extracted" ;;
esac`;
  host = new StandInHost({ borg });
});

async function said(args: Partial<RestoreArgs>, answer?: string): Promise<string[]> {
  const lines: string[] = [];
  const done = await restore(
    { stack: "home", cluster: false, yes: false, ...args },
    {
      site,
      session: host,
      say: (line) => lines.push(line),
      ...(answer !== undefined && { ask: () => Promise.resolve(answer) }),
    },
  );
  return [...lines, String(done)];
}

test("what there is", async () => {
  expect((await said({}))[0]).toBe("gate1: 2 backups, the last of 2026-12-01 02:13:06");
  expect(await said({ host: "gate1" })).toEqual([
    "2026-11-30 02:13:05",
    "2026-12-01 02:13:06",
    "true",
  ]);
});

// Broken by: comparing sizes alone. An edited file may have the old one's.
test("what will be overwritten is named, and nothing is done without a yes", async () => {
  for (const name of ["a", "b"]) writeFileSync(join(folder, name), "abc");
  const time = new Date("2026-11-29T10:00:00");
  utimesSync(join(folder, "a"), time, time);
  const args = { host: "gate1", path: folder };
  expect(await said(args, "no")).toEqual([
    `gate1: ${folder} of 2026-12-01 02:13:06 has 3 files.`,
    "  1 file will be created, and 1 file overwritten:",
    `  ${folder}/b`,
    "  Files that the backup does not have stay.",
    "  The backup has 12 files with 3.0 MiB.",
    "Nothing was changed.",
    "false",
  ]);
  expect((await said(args)).at(-2)).toMatch(/nobody to ask/);
  expect(host.text("extracted")).toBeUndefined();
});

test("files go back to where they were, from the backup that was asked for", async () => {
  expect((await said({ host: "gate1", path: folder, at: "2026-11-30" }, "yes")).at(-1)).toBe(
    "true",
  );
  expect(host.text("extracted")).toBe(
    `/ extract --lock-wait 540 --log-json --strip-components 0 ssh://backups/srv/kept/gate1::backup0 ${folder.slice(1)}\n`,
  );
});

test("another folder gets them without what stood above", async () => {
  const into = join(folder, "into");
  mkdirSync(into);
  const all = await said({ host: "gate1", path: folder, to: into, yes: true });
  expect(all[1]).toBe("  3 files will be created, and 0 files overwritten.");
  const above = folder.split("/").length - 2;
  expect(host.text("extracted")).toMatch(
    `${into} extract --lock-wait 540 --log-json --strip-components ${above} `,
  );
});

test.each([
  [{ host: "gate3" }, "there are no backups of gate3; did you mean gate1?"],
  [
    { host: "gate1", path: "/nothing" },
    "the backup of 2026-12-01 02:13:06 has no files in /nothing",
  ],
  [
    { host: "gate1", path: "/etc", at: "2025" },
    "gate1 has no backup of 2025; there are 2026-11-30 02:13:05, 2026-12-01 02:13:06",
  ],
])("refused: %j", async (args, reason) => {
  await expect(said(args)).rejects.toThrow(reason);
});
