/** Restores of libraries, and of parts of a backup, with the real Borg. */
import { describe, expect, test } from "vitest";
import { has } from "#test/support/prerequisites";
import { borgSite } from "./support/borg-site";
import { failing, printing } from "./support/simulated-cluster";

const library = "cd volumes/web/files/data";
const tree = `${library}; find . -printf '%p %y %m %U %Ts %l\\n' -type f -exec md5sum {} + | sort`;
const former = "cd volumes/web/files/before-restore-*; find . ! -type d | sort";

async function librarySite(fill = ":") {
  const all = await borgSite({}, (root) => ({ files: "live", [`${root}/films`]: "live" }));
  await all.sh(`mkdir disk; ln -s disk films; echo film >films/one; ${library}; ${fill}`);
  await all.backUp();
  const actor = all.site.actor("restore");
  return { ...all, lines: actor.lines, restore: (more = {}) => all.site.restore(actor, more) };
}

describe.runIf(has("borg", "python"))("a restore", { timeout: 240_000 }, () => {
  test("of a library writes what differs, whatever its name or type, and keeps what it replaces", async () => {
    const odd = `"$(printf 'new\\nline')" "$(printf 'latin\\351')" 'blank ' 'Æ [*] {x}'`;
    const { site, sh, on, restore } = await librarySite(
      `mkdir -p linked/deep gone empty; for f in same mode edited hidden late file linked/deep/a gone/a ${odd}; do echo old >"$f"; done
      ln -s same link; ln gone/a gone/hard; chmod 2750 empty`,
    );
    const inodes = `${library}; stat -c %i same mode 'a b/photo'`;
    const was = [await sh(tree), await sh(inodes)];
    await sh(`mkdir -p outside/deep; echo theirs >outside/deep/a; ${library}; sleep 1; rm -r linked gone file ${odd}
      ln -s ${site.root}/outside linked; mkdir file; echo new | tee file/a edited >added; chmod 0600 mode; chmod 0700 empty
      touch -r hidden ../time; echo new >hidden; touch -r ../time hidden; ln -sf mode link`);
    on(
      /^kubectl patch.*"replicas": 0/,
      async () => void (await sh(`${library}; echo new | tee late >'a b/upload'`)),
    );
    await restore();
    expect([await sh(tree), await sh(inodes)]).toEqual(was);
    expect(await sh(former)).toBe(
      "./a b/upload\n./added\n./edited\n./file/a\n./hidden\n./late\n./link\n./linked\n",
    );
    expect(await sh("cat outside/deep/a")).toBe("theirs\n");
  });

  test("by a rollback needs no space for an unchanged library", async () => {
    const { site, sh, on } = await librarySite("head -c 5M /dev/urandom >film");
    await site.upgrade({ db: "x.invalid/db:2" });
    on(/^df/, () => printing("head\ndisk 9 9 1"));
    expect(await site.rollBack()).toBe(true);
    expect(await sh("ls volumes/web/files")).toBe("data\n");
    await sh(`${library}; rm film`);
    await expect(site.restore()).rejects.toThrow(/needs 6 MiB .* has 1 MiB free/);
  });

  test("that fills the disk, before or during the stop, leaves the release running on its data", async () => {
    const { cluster, sh, on, restore } = await librarySite();
    const full = `mkdir -p data; : >data/half; ${failing("a: write: [Errno 28] No space left on device")}`;
    on(/^borg extract|"replicas": 0/, async ({ line }) =>
      line[0] === "borg" ? full : void (await sh(`${library}; echo new >'a b/photo'`)),
    );
    for (const when of ["during", "before"]) {
      await expect(restore({ path: "files" }), when).rejects.toThrow(
        "is full; make room, and run this again",
      );
      expect([cluster.state, await sh(`${library}; ls ..; cat */photo`)]).toEqual([
        "2",
        "data\nnew\n",
      ]);
    }
    on(/^/);
    await restore({ path: "files" });
    expect(await sh(`${library}; grep -r .`)).toBe("a b/photo:photo\n");
  });

  test("of a folder or file changes nothing else, and only a library keeps its newer files", async () => {
    const { sh, restore } = await librarySite(
      "echo old >other; mkdir ../../db/data/part; echo old >../../db/data/part/a",
    );
    await sh(
      `${library}; echo new | tee other 'a b/photo' 'a b/upload'; cd ../../db/data; echo new | tee table part/log`,
    );
    await restore({ path: "files/a b" });
    await restore({ path: "db/part" });
    const all = "cd volumes/web; grep -rv closed */data | sort | cut -d/ -f3-";
    expect(await sh(all)).toBe(
      "part/a:old\ntable:new\na b/photo:photo\na b/upload:new\nother:new\n",
    );
    await restore({ path: "db/table" });
    expect(
      await sh("cd volumes/web/db; cat data/table; head -qn1 before*/table before*/part/log"),
    ).toBe("row\nclosed\nnew\nnew\n");
  });

  test("touches a `path` only when it is named, and the next backup leaves out what it has replaced", async () => {
    const { site, sh, restore, backUp, lines } = await librarySite();
    const path = `${site.root}/films`;
    await sh("echo new | tee films/one >films/two");
    await restore();
    expect(await sh("cat films/one")).toBe("new\n");
    await restore({ path });
    expect(await sh("cat films/* films/.croft-restore/before*/one")).toBe("film\nnew\nnew\n");
    await backUp();
    lines.length = 0;
    await restore({ list: true });
    expect(
      lines.slice(1).map((line) => line.replace(/^ 0.0 KiB {2}[\d-]+ [\d:]+ {2}/, "")),
    ).toEqual([`${path}/one`, `${path}/two`, "db/table", "files/a b/photo"]);
  });

  test("into another folder stops nothing and replaces nothing, and a wrong path is named", async () => {
    const { site, sh, stops, restore, lines } = await librarySite();
    const elsewhere = { path: "files/a b/photo", to: `${site.root}/out` };
    await restore(elsewhere);
    expect(await sh("ls -A out; cat out/photo")).toBe("photo\nphoto");
    expect(lines.at(-2)).toMatch(/^ {2}files\/a b\/photo: 1 file, 0.0 KiB, [\d.]+ KiB\/s$/);
    await expect(restore(elsewhere)).rejects.toThrow("out/photo exists, and is not replaced");
    await expect(restore({ path: "files/a" })).rejects.toThrow(
      /has no .?files\/a.?; `files --list`/,
    );
    await expect(restore({ path: "/files" })).rejects.toThrow(
      /begin with one of its volumes: .*films, db, files$/,
    );
    expect(stops.count).toBe(1);
  });
});
