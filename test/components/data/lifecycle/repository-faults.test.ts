/**
 * Faults of the repository and of Borg's cache, crossed with the kinds of volume, with the real
 * Borg. test/lab/backups/bad-days.test.ts has a real cluster, and a repository on another host.
 */
import { execFileSync } from "node:child_process";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { pruneBackups } from "#commands/backup/prune";
import { restore as restoreAny } from "#commands/restore/restore";
import {
  catalogsOf,
  newestOfRelease,
  repositoryProblems,
  repositoryQuestions,
} from "#components/data/backups/health/repositories";
import { serverScript } from "#components/data/backups/live/server";
import type { Survey } from "#components/common/health-topic";
import { access } from "#test/provider/support/world";
import { has } from "#test/support/prerequisites";
import { borgSite } from "./support/borg-site";
import { threeKinds } from "./support/three-kinds";

type Site = Awaited<ReturnType<typeof borgSite>>;

/** What `status` learns from the backup server. */
async function status({ context: { site, session } }: Site) {
  const host = site.hosts[0]!;
  const { text, vars } = repositoryQuestions(site, host)["repositories"]!;
  const answers = {
    repositories: await session.probe(access, { text, vars: { ...vars, seconds: "60" } }),
  };
  const survey: Survey = {
    stack: "home",
    site,
    now: new Date(),
    unreachable: [],
    answered: [{ host, answers, between: [0, 0] }],
  };
  return {
    hasBackup: newestOfRelease("page", catalogsOf(survey)) !== undefined,
    problems: repositoryProblems(survey)
      .map(({ problem, advice }) => `${problem}. ${advice}`)
      .join("\n"),
  };
}

async function expectExactRestore({
  kinds,
  trees,
  restore,
}: Awaited<ReturnType<typeof threeKinds>>) {
  const was = await trees();
  for (const kind of kinds) await kind.sh("echo changed >a");
  expect([await restore(), await restore(kinds[2]!.name), await trees()]).toEqual([
    true,
    true,
    was,
  ]);
}

async function ontoOwnDisk({ site, sh }: Site, size: string) {
  await sh(
    `mv node1 _was; mkdir node1; mount -t tmpfs -o size=${size} none node1; cp -aT _was node1`,
  );
  onTestFinished(() => void execFileSync("umount", ["-l", `${site.root}/node1`]));
}

describe.runIf(has("borg", "python", "root", "namespaces"))(
  "a repository",
  { timeout: 600_000 },
  () => {
    test("on a disk that is full to its last block, or read-only, restores, and no backup stops anything", async () => {
      const all = await threeKinds("echo old >a");
      const { sh, stops, backUp, context, restore, output } = all;
      await ontoOwnDisk(all, "8m");
      await sh("cat /dev/zero >node1/films; true");
      await expect(backUp()).rejects.toThrow(/is full; make room with `npx croft backup prune`/);
      await expect(pruneBackups(true, context)).rejects.toThrow(
        /is full, .* Move other files off that disk/,
      );
      expect(stops.count).toBe(1);
      expect(await status(all)).toEqual({
        hasBackup: true,
        problems: expect.stringContaining("is full: Borg needs at least 520 MiB more"),
      });
      await expectExactRestore(all);
      await sh("mount -o remount,ro node1");
      expect(await restore("db")).toBe(true);
      expect(output()).toMatch(/since its disk is full[^]*since its disk is read-only/);
    });

    test("keeps a reserve, with which `backup prune` makes room for the next backup", async () => {
      const all = await borgSite();
      const { site, sh, backUp, context, lines, archives } = all;
      await ontoOwnDisk(all, "40g");
      await sh(`repository=${site.root}/node1; ${serverScript("ensure_reserve")}`);
      await sh(`day=0; for name in page@1Z@kept page@2Z@upgrade page@3Z page@4Z _gone@running@5Z; do day=$((day + 1))
      head -c 4M /dev/urandom | borg create --timestamp 2020-01-0\${day}T12:00:00 node1::release@$name -; done
      mount -o remount,size=1562m node1`);
      await expect(backUp()).rejects.toThrow("make room with `npx croft backup prune`");
      expect((await status(all)).problems).toContain("`npx croft backup prune --stack home`");

      const before = await sh("borg list --short node1");
      expect([await pruneBackups(false, context), await sh("borg list --short node1")]).toEqual([
        false,
        before,
      ]);
      expect(lines.join("\n")).toMatch(
        /release page: the backup of 2020-01-0\d \S+ is deleted\.\n.*\n {2}release@_gone@running@5Z\n/,
      );
      expect(await pruneBackups(true, context)).toBe(true);
      expect(await sh("borg list --short node1; borg config node1 additional_free_space")).toBe(
        `release@page@1Z@kept\nrelease@page@2Z@upgrade\nrelease@page@4Z\n${2 ** 30}\n`,
      );
      await backUp();
      expect(await archives()).toMatch(/(release@page\n){2}$/);
      expect(await status(all)).toEqual({ hasBackup: true, problems: "" });
    });

    test("with a dead host's lock restores, and the lock of a running writer is respected", async () => {
      const all = await threeKinds("echo old >a");
      const { site, sh, host } = all;
      await sh("mkdir node1/lock.exclusive; touch node1/lock.exclusive/dead@1.1-0");
      await expectExactRestore(all);
      const { problems } = await status(all);
      expect([problems, await sh("ls node1/lock.exclusive")]).toEqual([
        expect.stringContaining("process 1 of dead has left a lock"),
        "dead@1.1-0\n",
      ]);
      await sh(problems.split("`")[1]!);

      const writer = site.actor("writer")
        .sh(`BORG_HOST_ID=other borg create --content-from-command node1::slow -- \\
      sh -c 'head -c 20M /dev/urandom; : >writing; until [ -e enough ]; do sleep 0.2; done'`);
      await vi.waitUntil(() => host.text("writing") === "", 60_000);
      await sh("rm -r croft-catalogs");
      expect(await status(all)).toEqual({ hasBackup: true, problems: "" });
      const reader = site.actor("reader");
      const listing = site.restore(reader, { list: true, path: "db" });
      await vi.waitUntil(
        () => reader.lines.some((line) => line.startsWith("Waiting for the backup or check")),
        60_000,
      );
      host.write("enough", "");
      await writer;
      expect([await listing, await sh("borg check node1")]).toEqual([true, ""]);
    });

    test("restores without its index and with a damaged cache, which the next backup rebuilds", async () => {
      const all = await threeKinds("echo old >a");
      const { sh, backUp } = all;
      const damage = (files: string) =>
        sh(`for file in ${files}; do head -c 999 /dev/urandom >$file; done`);
      await damage("backups/.cache/borg/*/config backups/sizes/* node1/index.* node1/hints.*");
      await expectExactRestore(all);
      await backUp();
      await damage("backups/.cache/borg/*/chunks");
      await backUp();
      expect(
        await sh("borg check node1 && borg list --short -a 'release@page@*' node1 | wc -l"),
      ).toBe("3\n");
    });

    test("with a bad sector replaces no file of a host with a damaged one", async () => {
      const { site, sh, context, lines } = await borgSite();
      await sh(`mkdir home; echo old | tee home/a >home/z; head -c 3M /dev/urandom >home/photo; borg create node1::node1-1 "$PWD/home"
      dd if=/dev/zero of=$(find node1/data -type f -size +2M) bs=512 seek=3000 count=1 conv=notrunc status=none`);
      const path = `${site.root}/home`;
      for (const first of [
        ":",
        "BORG_CHECK_I_KNOW_WHAT_I_AM_DOING=YES borg check --repair node1",
      ]) {
        await sh(`${first}; echo new | tee home/*`);
        const args = { stack: "home", cluster: false, yes: true, host: "node1", path };
        expect([await restoreAny(args, context), await sh("cat home/*")]).toEqual([
          false,
          "old\nnew\nold\n",
        ]);
        expect(lines.at(-2)).toBe(`  ${path}/photo`);
      }
    });
  },
);
