/**
 * Volumes that are copied while their release runs. `book` has its database on the control plane
 * `one`, and its other volumes on `two`, which also has the repositories. `album` has only a live
 * volume, on `one`. Each test writes the data that it needs. Not proved here: shared volumes and
 * many files, which `npm run bench -- library` has.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { home, releaseSettingsPath } from "#components/data/backups/live/places";
import { bookOn } from "../support/book";
import { shellRelease } from "../support/data-site";
import { libraryBook, ownBorg, sumBytes, writeFiles } from "../support/library";
import { inventoryOf, kubernetes } from "../support/own-site";
import { eventually, LabSite } from "../support/site";
import { newImage, oldImage } from "../support/versioned-book";

const stack = "large";
const library = "/srv/croft-local/book/library/data";
const cache = "/srv/croft-local/book/cache/data";
const photos = "/srv/croft-local/album/photos/data";
const scans = "/srv/scans";
const MiB = 2 ** 20;
const patiently = { timeout: 300_000, interval: 2000 };

function declare(upgraded?: "book" | "album"): void {
  const local = (name: string) => ({ size: "1Gi", name, local: true });
  const book = libraryBook(upgraded === "book" ? newImage : oldImage, {
    host: "two",
    volumes: { "/library": local("library"), "/cache": local("cache"), "/scans": { path: scans } },
  });
  const album = {
    ...shellRelease("echo start >>/data/log", "echo stop >>/data/log"),
    ...(upgraded === "album" && { image: oldImage }),
    host: "one",
    volumes: { "/data": local("photos") },
  };
  const releases = {
    book: { volumes: { library: "live", cache: "none", [scans]: "live" } },
    album: { volumes: { photos: "live" } },
  };
  const backups = { to: "two:/srv/backups", folders: ["/etc/ssh"], releases };
  const roles = { one: ["control-plane", "worker"], two: ["worker"] };
  LabSite.declare(
    stack,
    inventoryOf(stack, roles, { kubernetes, backups, releases: { book, album } }),
  );
}

let site: LabSite;
beforeAll(async () => {
  declare();
  site = await LabSite.raise(stack);
});
afterAll(async () => {
  await LabSite.remove(stack);
});

const { croftLine, croft, must, kubectl, rows } = bookOn(() => site, stack);
const onOne = (text: string) => site.on("one", `set -e; ${text}`);
const onTwo = (text: string) => site.on("two", `set -e; ${text}`);
const afterwards = (host: string, text: string) =>
  onTestFinished(async () => void (await site.on(host, text)));
const backUp = (release = "book") => must("backup", "--release", release);
const restore = (...args: string[]) => must("restore", "--release", "book", ...args, "--yes");
const list = (release = "book") => must("restore", "--release", release, "--list");
const pods = (release: string) =>
  kubectl(`-n ${release} get pods -o jsonpath={.items[*].metadata.uid}`);
const progressOf = (volume: string) =>
  new RegExp(`^  ${volume}: \\d+ files?, [\\d.]+ \\w+, [\\d.]+ \\w+/s$`, "m");
/** The MiB in a host's repository. @param filter tests of `find` for its segment files */
const stored = async (host: string, filter = "") =>
  Number(await onTwo(sumBytes(`/srv/backups/${host}/data ${filter}`))) / MiB;

test("a node copies its library into its own repository, and then only what is new", async () => {
  await rows("first");
  await onTwo(writeFiles(`${library}/old`, 320, MiB / 8));
  const [first, two] = [await stored("one"), await stored("two")];
  const output = await backUp();
  expect(output).toMatch(progressOf("library"));
  expect(output).toMatch(/book is backed up, without a stop; it was paused for [\d.]+ s\./);
  expect(await onTwo(ownBorg("list --short"))).toMatch(/^release@book_library@/m);
  const full = await stored("two");
  expect(full - two).toBeGreaterThan(39);

  await onTwo(writeFiles(`${library}/new`, 1, MiB));
  await backUp();
  expect((await stored("two")) - full).toBeCloseTo(1, 0);
  expect((await stored("one")) - first).toBeLessThan(20);
  expect(await onOne("ls -A /srv/croft-local/book")).toBe("rows\n");
});

// Broken by: copying the library before the database.
test("after uploads during a backup, every restored row has its file", async () => {
  const prefix = `upload-${Date.now()}`;
  const uploads = async () => (await rows()).filter((row) => row.startsWith(prefix));
  const address = await kubectl("get service guestbook -o jsonpath={.spec.clusterIP}");
  afterwards("two", "systemctl stop uploader || :");
  await onTwo(`mkdir -p ${library}/uploads; cat >/run/uploader <<'END'
for n in $(seq 100000); do
  echo ${prefix}-$n >${library}/uploads/${prefix}-$n &&
    curl -s -o /dev/null --noproxy '*' -m 2 --data-binary ${prefix}-$n http://${address}:8080/
  sleep 0.1
done
END
    systemd-run -q --collect -u uploader sh /run/uploader`);
  const before = await uploads();
  await backUp();
  await rows(`${prefix} without a file, after the backup`);
  await onTwo(`systemctl stop uploader; rm -r ${library}/uploads`);

  expect(await restore()).toMatch(progressOf("library"));
  const restored = await uploads();
  expect(restored.length).toBeGreaterThan(before.length + 5);
  const contents = (await onTwo(`cat ${library}/uploads/*`)).split("\n");
  expect(restored.filter((row) => !contents.includes(row))).toEqual([]);
});

test("a cache is left out, and a path is restored only when it is named", async () => {
  const notes = [library, cache, scans].map((folder) => `${folder}/note`).join(" ");
  await onTwo(`rm -rf ${scans}/.croft-restore; echo saved | tee ${notes} ${cache}/thumbnail`);
  await backUp();
  expect(await list()).not.toContain("thumbnail");
  await onTwo(`echo later | tee ${notes}`);
  await restore();
  expect(await onTwo(`cat ${notes}`)).toBe("saved\nlater\nlater\n");
  await onTwo(`echo latest >${library}/note`);
  await restore(scans);
  expect(await onTwo(`cat ${notes}`)).toBe("latest\nlater\nsaved\n");
  expect(
    await onTwo(`find ${scans}/.croft-restore/before-restore-* -name note -exec cat {} +`),
  ).toBe("later\n");
});

test("one file is listed, restored elsewhere without a stop, and restored alone", async () => {
  const files = `'${library}/trip/day 1' '${library}/trip/day 2'`;
  await onTwo(
    `rm -rf /srv/found ${library}/../before-restore-*; mkdir -p ${library}/trip; echo saved | tee ${files}`,
  );
  await backUp();
  await onTwo(`echo later | tee ${files}`);
  const [expected, running] = [await rows("after the backup"), await pods("book")];

  expect(await list()).toMatch(/^ *\d.* {2}library\/trip\/day 1$/m);
  expect(await croft("restore", "--release", "book", "library/trip/day 3", "--yes")).toEqual({
    code: 1,
    said: expect.stringMatching(/the backup of .* has no .*trip\/day 3.*; /),
  });
  await restore("library/trip", "--to", "/srv/found");
  expect(await onTwo(`cat /srv/found/trip/* ${files}`)).toBe("saved\nsaved\nlater\nlater\n");
  expect(await pods("book")).toBe(running);

  await restore("library/trip/day 1");
  expect([await onTwo(`cat ${files}`), await rows()]).toEqual(["saved\nlater\n", expected]);
  expect(await onTwo(`find ${library}/../before-restore-* -type f -exec cat {} +`)).toBe("later\n");
});

test("a rollback writes only the files of the library that have changed", async () => {
  onTestFinished(() => declare());
  await onTwo(`rm -rf ${library}/../before-restore-* ${library}/added; echo original >${library}/edited
    ${writeFiles(`${library}/unchanged`, 200, 1024)}`);
  // A new file may get the inode number of a deleted one, but not its ctime.
  const inodes = () => onTwo(`find ${library}/unchanged -type f -printf '%p %i %C@\\n' | sort`);
  const [expected, before] = [await rows("before the upgrade"), await inodes()];
  declare("book");
  await site.up();
  await rows("after the upgrade");
  await onTwo(`echo converted | tee ${library}/edited ${library}/added`);
  declare();
  await must("rollback", "book", "--yes");
  expect([await rows(), await inodes()]).toEqual([expected, before]);
  expect(await onTwo(`test ! -e ${library}/added; cat ${library}/edited`)).toBe("original\n");
  expect(await onTwo(`find ${library}/../before-restore-* -type f -printf '%f\\n' | sort`)).toBe(
    "added\nedited\n",
  );
  expect(await site.preview()).toEqual([]);
});

test("a release with only live volumes is not stopped at night, but is for an upgrade", async () => {
  onTestFinished(() => declare());
  await onOne(`echo start >${photos}/log`);
  const running = await pods("album");
  expect(await backUp("album")).toContain("album is backed up, without a stop.");
  expect(await pods("album")).toBe(running);
  declare("album");
  await site.up();
  declare();
  await must("rollback", "album", "--yes");
  // The backup has what the old version wrote as it ended, and nothing of the new one.
  await expect
    .poll(() => onOne(`cat ${photos}/log`), { ...patiently, timeout: 30_000 })
    .toBe("start\nstop\nstart\n");
});

test("a disk that fills up half-way loses nothing, and the next backup works", async () => {
  const repository = "/srv/backups/two";
  await onTwo(`rm -rf ${library}/films; echo saved >${library}/note`);
  const saved = await rows("before the disk is full");
  await backUp();
  await onTwo(`cp -a ${repository} /srv/moving
    mount -t tmpfs -o size=${Math.ceil(await stored("two")) + 30}m small ${repository}
    cp -aT /srv/moving ${repository}; rm -r /srv/moving`);
  afterwards(
    "two",
    `cp -a ${repository} /srv/moving && umount ${repository} && rm -r ${repository} && mv /srv/moving ${repository}`,
  );
  const addFilms = () => onTwo(writeFiles(`${library}/films`, 60, MiB));
  await addFilms();
  const later = await rows("while the disk is full");
  expect(await croft("backup", "--release", "book")).toEqual({
    code: 1,
    said: expect.stringMatching(/No space left|free space|make room/),
  });
  expect(await rows()).toEqual(later);

  await onTwo(`mount -o remount,size=3g ${repository}; rm ${library}/note`);
  // The failed backup has copied the database, which must not pass for a backup without the
  // library.
  await restore();
  expect([await rows(), await onTwo(`cat ${library}/note`)]).toEqual([saved, "saved\n"]);
  await addFilms();
  await backUp();
  expect((await list()).match(/library\/films\/0\/\d+$/gm)).toHaveLength(60);
  await onTwo(ownBorg("check --verify-data"));
});

const albumSizes = `${home}/sizes/release@album`;
const isAlbumBackedUp = async () => (await onOne(`cat ${albumSizes} || :`)) !== "";

/**
 * Starts a first backup of `album`, and kills the command at its first line of progress. Until the
 * next boot, Borg sends one of the files a second.
 */
async function abandonFirstBackup(files: number): Promise<void> {
  const borg = "/usr/local/bin/borg";
  await onOne(ownBorg("delete --glob-archives 'release@*album*'"));
  await onOne(ownBorg("compact"));
  afterwards(
    "one",
    `rm -r ${borg} ${photos}/0; mv ${releaseSettingsPath}.real ${releaseSettingsPath}`,
  );
  await onOne(`rm -f ${albumSizes} ${home}/downtime/album ${home}/.cache/borg/*/files.album*
    ${writeFiles(photos, files, MiB)}
    sed -i.real '/checkpoint_seconds/s/300/3/' ${releaseSettingsPath}
    touch /run/slow-link; cat >${borg} <<'END'; chmod +x ${borg}
#!/bin/sh
[ ! -e /run/slow-link ] || set -- --upload-ratelimit 1024 "$@"
exec /usr/bin/borg "$@"
END`);
  const command = spawn("node", croftLine("backup", "--release", "album"), {
    env: site.environment,
  });
  let output = "";
  for (const stream of [command.stdout, command.stderr])
    stream.on("data", (text: Buffer) => {
      output += String(text);
      if (progressOf("photos").test(output)) command.kill("SIGKILL");
    });
  expect((await once(command, "exit"))[1], output).toBe("SIGKILL");
  expect(await isAlbumBackedUp()).toBe(false);
}

async function expectAlbumBackup(files: number): Promise<void> {
  await expect.poll(isAlbumBackedUp, patiently).toBe(true);
  await expect
    .poll(
      () => kubectl("get leases -A -l croft.internal/busy-release -o jsonpath={..annotations}"),
      patiently,
    )
    .toBe("");
  expect((await list("album")).match(/photos\/0\/\d+$/gm)).toHaveLength(files);
}

test("a first backup goes on when its command is killed", async () => {
  await abandonFirstBackup(25);
  await expectAlbumBackup(25);
});

test("a first backup continues from its checkpoint after a reboot", async () => {
  const files = 200;
  await abandonFirstBackup(files);
  const before = await stored("one");
  await expect.poll(() => stored("one"), patiently).toBeGreaterThan(before + 25);
  await onTwo("touch /run/rebooting");
  await onOne("systemd-run -q --on-active=1 --timer-property=AccuracySec=100ms reboot");
  await eventually("the reboot", 300, () =>
    onOne("test ! -e /run/slow-link").catch(() => undefined),
  );
  expect(await isAlbumBackedUp()).toBe(false);
  await expectAlbumBackup(files);
  // Without a checkpoint, Borg discards its segments and writes them again, which the repository's
  // size would not show.
  expect(await stored("one", "-newer /run/rebooting")).toBeLessThan(files - 15);
  expect((await stored("one")) - before).toBeLessThan(files + 5);
});
