/**
 * Faults crossed with the kinds of volume, with the real Borg. Each restore ends with the exact
 * files, or with a failure that names the cause and loses nothing. Not proved here: the cluster,
 * and a repository on another host.
 */
import { execFileSync } from "node:child_process";
import { describe, expect, onTestFinished, test } from "vitest";
import { has } from "#test/support/prerequisites";
import { failing, printing } from "./support/simulated-cluster";
import { threeKinds } from "./support/three-kinds";

const realBorg = `PATH='${process.env["PATH"]}' borg`;

/**
 * Writes rows, and exits without closing the database, so that the last ones are only in its WAL.
 */
const writeRows = `python3 -c 'import os, sqlite3
c = sqlite3.connect("app.db", isolation_level=None); c.execute("pragma journal_mode=wal"); c.execute("pragma synchronous=off")
c.execute("create table if not exists t(i integer primary key, x)")
for _ in range(3000): c.execute("insert into t(x) values(randomblob(500))")
c.execute("delete from t where i in (select i from t limit 10)"); os._exit(0)'`;
const checkRows = `python3 -c 'import sqlite3
print(*sqlite3.connect("app.db").execute("select count(*), max(i), (select * from pragma_integrity_check) from t").fetchone())'`;

describe.runIf(has("borg", "python", "root"))("a restore", { timeout: 600_000 }, () => {
  test("follows a `data` that is a symbolic link, and keeps the links inside", async () => {
    const linked = (name: string) =>
      `mv volumes/web/${name}/data disk/${name}; ln -s "$PWD/disk/${name}" volumes/web/${name}/data`;
    const { sh, kinds, trees, restore } = await threeKinds(
      "echo photo >photo; ln -s /etc inner",
      `mkdir disk; ${linked("db")}; ${linked("files")}; mv films disk/; ln -s disk/films films`,
    );
    const was = await trees();
    for (const kind of kinds) await kind.sh("rm photo inner; echo new >added");
    expect([await restore(), await restore(kinds[2]!.name)]).toEqual([true, true]);
    expect(await trees()).toEqual(was);
    expect(await sh("find films volumes/web/*/data -prune -type l | wc -l")).toBe("3\n");
    expect(await sh("cat disk/*/.croft-restore/before-restore-*/added")).toBe("new\n".repeat(3));
  });

  test("refuses a backup that has only such a link, and a link whose disk is gone, before any stop", async () => {
    const { sh, stops, restore } = await threeKinds(":");
    await sh(`mv volumes/web/db/data disk; ln -s "$PWD/disk" volumes/web/db/data
      cd volumes/web; borg create ../../node1::release@page@2999-01-01T00:00:00.000Z db/data`);
    await expect(restore()).rejects.toThrow("this backup has none of the files of db");
    await sh("borg delete node1::release@page@2999-01-01T00:00:00.000Z; mv disk away");
    await expect(restore()).rejects.toThrow(/there is no folder \S+\/disk; mount its disk/);
    expect(stops.count).toBe(1);
    await sh("mkdir disk");
    await restore();
    expect(await sh("cat disk/table")).toBe("row\n");
  });

  test("of an SQLite database takes its WAL along, in place and into another folder", async () => {
    const { site, sh, kinds, restore } = await threeKinds(writeRows);
    for (const { name, sh } of kinds) {
      await sh(writeRows);
      await expect(restore(`${name}/app.db-wal`)).rejects.toThrow(`restore ${name}/app.db, which`);
      await restore(`${name}/app.db`);
      expect(await sh(checkRows), name).toBe("2990 3000 ok\n");
    }
    await restore("db/app.db", { to: `${site.root}/out` });
    expect(await sh(`cd out; ${checkRows}`)).toBe("2990 3000 ok\n");
    expect(await sh(`cd volumes/web/db/before-restore-*; ${checkRows}`)).toBe("5980 6000 ok\n");
  });

  test("moves a WAL away that the backup lacks, even where newer files stay", async () => {
    const { kinds, restore } = await threeKinds(`mkdir app; cd app; ${writeRows}; ${checkRows}`);
    for (const [{ name, sh }, part] of [
      [kinds[0]!, "app/app.db"],
      [kinds[1]!, "app"],
    ] as const) {
      await sh(`cd app; ${writeRows}; echo new >upload`);
      await restore(`${name}/${part}`);
      expect(await sh(`cd app; ls; ${checkRows}`), name).toBe("app.db\nupload\n2990 3000 ok\n");
    }
  });

  test("keeps owners and hard links, also for the files that are copied back", async () => {
    const { sh, kinds, restore, output } = await threeKinds(
      "mkdir 2026; echo a >2026/a; ln 2026/a b; echo c >c; ln c 2026/d; chown -R 1000:1001 .",
    );
    for (const { name, tree, sh } of kinds) {
      const was = await tree();
      await sh("chmod u+r b; rm c; cp 2026/d c; echo new >2026/new; chown 1000:1001 2026/new");
      await restore(name);
      expect(await tree(), name).toBe(was);
    }
    const copyBack = `${/run as root on node1: (.*)/.exec(output())![1]}; cd volumes/web/files`;
    expect(await sh(`${copyBack}; stat -c %u:%g data data/2026 data/2026/new`)).toBe(
      "1000:1001\n".repeat(3),
    );
  });

  test.runIf(has("namespaces"))("leaves mount points where they are", async () => {
    const { site, kinds, restore } = await threeKinds(
      'mkdir -p "in/disk 2"; mount -t tmpfs none "in/disk 2"; echo a | tee "in/disk 2/a" "in/disk 2/b" >c',
    );
    onTestFinished(() => {
      for (const { folder } of kinds) execFileSync("umount", [`${site.root}/${folder}/in/disk 2`]);
    });
    for (const { name, tree, sh } of kinds) {
      const was = await tree();
      await sh('cd "in/disk 2"; rm a; echo new | tee b added >../../c');
      await restore(name);
      expect(await tree(), name).toBe(was);
      expect(await sh('findmnt -no FSTYPE "in/disk 2"')).toBe("tmpfs\n");
    }
  });

  test("without room for a volume twice replaces the files whose content differs, and can be undone", async () => {
    const { sh, on, kinds, restore, output } = await threeKinds(
      "head -c 5M /dev/urandom >film; echo good >settings; echo old >gone",
    );
    on(/^df/, () => printing("head\ndisk 9 9 2"));
    for (const kind of kinds.filter(({ isLive }) => !isLive)) {
      const [was, inode] = [await kind.tree(), await kind.sh("stat -c %i film")];
      await kind.sh(
        "cp -p settings time; echo evil >settings; touch -r time settings film; rm gone",
      );
      const damaged = await kind.tree();
      expect(await restore(kind.name)).toBe(true);
      expect([await kind.tree(), await kind.sh("stat -c %i film")]).toEqual([was, inode]);
      await sh(/run as root on node1: (.*)/.exec(output())![1]!);
      const withoutTimes = (tree: string) => tree.replace(/^\.\/film \d.*\n/m, "");
      expect(withoutTimes(await kind.tree())).toBe(withoutTimes(damaged));
      await kind.sh("rm film");
      await expect(restore(kind.name)).rejects.toThrow(/needs 6 MiB .* has 2 MiB free/);
    }
  });

  test("trusts nothing that the application can replace in its volume", async () => {
    const { site, sh, on, kinds, restore, output } = await threeKinds("mkdir d; echo old >d/a");
    const { name, tree, sh: inPath } = kinds[2]!;
    const was = await tree();
    const outside = `${site.root}/outside`;
    for (const change of [
      `mv .croft-restore ${outside}; ln -s ${outside} .croft-restore`,
      `cd .croft-restore/restoring; echo '{"added": ["/../inspected"]}' >changes; chown -R 999 data`,
    ]) {
      await inPath("echo new >d/a");
      on(/^kubectl patch.*"replicas": 0/, async () => void (await inPath(change)));
      expect([await restore(name), await tree()]).toEqual([true, was]);
      expect(output()).toContain("so it is unpacked again");
    }
    expect(await sh("ls outside; ls inspected")).toBe("restoring\ninspected\n");

    // Between Croft's last look and Borg's first write.
    on(
      /^borg extract/,
      () =>
        `cd ..; mv extracted moved; ln -s ${outside} extracted; cd extracted && ${realBorg} "$@"`,
    );
    await expect(restore(name)).rejects.toThrow("`borg extract` has failed");
    expect([await sh("ls outside"), await tree()]).toEqual(["restoring\n", was]);
    on(/^/);
    expect([await restore(name), await tree()]).toEqual([true, was]);
  });

  test("that is killed keeps what it has unpacked, and nothing that is half written", async () => {
    const { site, sh, on, kinds, restore } = await threeKinds(
      "mkdir d; for f in a b c; do echo $f >d/$f; done; chown 1000 d",
    );
    for (const kind of kinds) {
      const was = await kind.tree();
      await kind.sh("rm -r d");
      // As Borg leaves them: a folder gets its owner after its files, and a file its time after its
      // content.
      const interrupted = `${realBorg} "$@"; cd */d; rm c; : >b; chown 0 .; stat -c %i a >${site.root}/inode; kill -KILL $PPID`;
      on(/^borg extract/, () => interrupted);
      await expect(restore(kind.name)).rejects.toThrow();
      on(/^/);
      await restore(kind.name);
      expect(await kind.tree(), kind.name).toBe(was);
      expect(await kind.sh("stat -c %i d/a")).toBe(await sh("cat inode"));
    }
  });

  test("names the file with a bad sector, offers the rest, and the backup after a repair has it again", async () => {
    const { site, sh, kinds, trees, restore, output, stops, backUp } = await threeKinds(
      "echo old | tee a >z; cp $HOME/../noise photo",
      "head -c 3M /dev/urandom >noise",
    );
    await sh(`segment=$(find node1/data -type f -size +2M | head -n 1)
      dd if=/dev/zero of=$segment bs=512 seek=3000 count=1 conv=notrunc status=none`);
    const [db, files, films] = kinds as [Kind, Kind, Kind];
    type Kind = (typeof kinds)[number];
    const repair = "BORG_CHECK_I_KNOW_WHAT_I_AM_DOING=YES borg check --repair node1";

    for (const [state, stopped] of [
      ["damaged", db],
      ["repaired", films],
    ] as const) {
      if (state === "repaired") await sh(repair);
      for (const kind of kinds) await kind.sh("echo new | tee a z added >photo");
      const [was, count] = [await trees(), stops.count];
      await expect(restore(stopped.name)).rejects.toThrow(`${stopped.name} --to FOLDER`);
      await expect(restore("files/photo")).rejects.toThrow("Nothing was changed");
      expect(output()).toContain(`damaged data in 1 file of ${stopped.name}:\n`);
      expect([await trees(), stops.count]).toEqual([was, count]);

      expect(await restore(stopped.name, { to: `${site.root}/${state}` })).toBe(false);
      expect(await sh(`cd ${state}/*; cat a z; ls | grep -c photo; true`)).toBe("old\nold\n0\n");

      expect(await restore("files")).toBe(false);
      expect(output()).toMatch(/\n {2}files\/photo\n[^]*1 damaged file of files could not be/);
      expect(await files.sh("cat a z photo added")).toBe("old\nold\nnew\nnew\n");
    }

    for (const kind of kinds) await kind.sh("cp $HOME/../noise photo");
    await backUp();
    const was = await trees();
    for (const kind of kinds) await kind.sh("rm photo");
    expect([await restore(), await trees()]).toEqual([true, was.with(2, await films.tree())]);
  });

  test.each(["scandir: [Errno 116] Stale file handle", "stat: [Errno 5] Input/output error"])(
    "says that its backup has met `%s`, and moves no file away",
    async (error) => {
      const { on, kinds, backUp, restore, output, archives } = await threeKinds(
        "mkdir a b; echo old | tee a/one >b/two",
      );
      const warning = JSON.stringify({ levelname: "WARNING", message: `files/data/b: ${error}` });
      on(
        /^borg create.*page_files.* files\/data$/s,
        () => `shift; ${realBorg} create --exclude files/data/b "$@"; ${failing(warning)}`,
      );
      await expect(backUp()).rejects.toThrow("not clean: a file could not be read: files/data/b");
      on(/^/);
      await kinds[1]!.sh("echo new >a/one");
      expect(await restore()).toBe(false);
      expect(output()).toMatch(
        /It is incomplete, since not all of files could be read: files\/data\/b[^]*but the backup of files is incomplete/,
      );
      expect(await kinds[1]!.sh("cat a/one b/two")).toBe("old\nold\n");
      expect(await archives()).toContain("release@page__incomplete\n");
      await backUp();
      expect(await restore()).toBe(true);
    },
  );

  test("by a rollback leaves it to the user whether a `stopped` path goes back", async () => {
    const { site, kinds, stops } = await threeKinds("echo old >schema");
    await site.upgrade({ db: "x.invalid/db:2" });
    for (const kind of kinds) await kind.sh("echo new >schema");
    const count = stops.count;
    await expect(site.rollBack()).rejects.toThrow(/Add --with-paths .* or --without-paths/);
    expect(stops.count).toBe(count);
    const schemas = async () =>
      (await Promise.all(kinds.map(({ sh }) => sh("cat schema")))).join("");
    expect(await site.rollBack(undefined, { withPaths: true })).toBe(true);
    expect(await schemas()).toBe("old\nold\nold\n");

    await site.upgrade({ db: "x.invalid/db:2" });
    for (const kind of kinds) await kind.sh("echo new >schema");
    expect(await site.rollBack(undefined, { withPaths: false })).toBe(true);
    expect(await schemas()).toBe("old\nold\nnew\n");
  });

  test("finds the full backups after a reinstallation, since those of emptied volumes prune nothing", async () => {
    const { sh, kinds, backUp, lines } = await threeKinds("head -c 2M /dev/urandom >film");
    await sh("rm -r backups/sizes backups/.cache");
    for (const kind of kinds) await kind.sh("rm film");
    await backUp();
    expect(lines.join("\n")).toContain("has less than half of its former size");
    expect(await sh("awk '$3 > 2 * $2' backups/sizes/release@page | wc -l")).toBe("3\n");
  });
});
