/**
 * A host's repository and passphrase. What Borg itself makes of it is shown in
 * test/lab/backups/hosts.test.ts.
 */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { kind } from "#components/data/backups/kinds/host-backup/kind";
import type { HostBackupInputs } from "#components/data/backups/kinds/host-backup/resource";
import { access } from "#test/provider/support/world";
import { has } from "#test/support/prerequisites";
import { StandInHost } from "../../kubernetes/stand-in-host";

let folder: string;
let declared: HostBackupInputs;
beforeEach(() => {
  const kept = mkdtempSync(join(tmpdir(), "croft-kept-"));
  onTestFinished(() => rmSync(kept, { recursive: true }));
  folder = join(kept, "a");
  declared = {
    access,
    keeper: access,
    repository: folder,
    passphrase: "first",
    cacheVersion: 0,
  };
});
const passphraseOf = () => readFileSync(join(folder, "config"), "utf8");

/** A repository whose `config` is its passphrase. Messages are those of Borg 1.2.4. */
const borg = `
for repository; do :; done
given=$(\${BORG_PASSCOMMAND:-true})
case $1 in
  init)
    if [ -e "$repository/config" ]; then echo "A repository already exists at $repository." >&2; exit 2; fi
    mkdir -p "$repository" && printf '%s' "$given" >"$repository/config" ;;
  key)
    [ -z "$given" ] && read -r old && read -r new && read -r again && [ "$new" = "$again" ] || exit 2
    [ "$old" = "$(cat "$repository/config")" ] && printf '%s' "$new" >"$repository/config" ;;
  with-lock) shift 4; "$@" ;;
  list)
    [ "$given" = "$(cat "$repository/config")" ] || { echo "passphrase supplied in BORG_PASSPHRASE is incorrect." >&2; exit 2; } ;;
esac`;
const healthy = { borg, systemctl: "exit 1" };

test("a repository is created once, and found again", async () => {
  const host = new StandInHost(healthy);
  expect(await kind.read(host, declared)).toBeUndefined();
  await kind.create(host, declared);
  expect(await kind.read(host, declared)).toEqual({ inputs: declared, warnings: [] });
  await kind.create(host, declared);
  expect(passphraseOf()).toBe("first");
});

// Broken by: taking the repository for deleted. A new one on the system disk would hide the
// backups.
test("no repository is created while the disk of the backups is not mounted", async () => {
  const disk = join(folder, "..");
  const findmnt = `case $* in *--fstab*) echo ${disk} ;; *) cat "$host/mounted" ;; esac`;
  const host = new StandInHost({ ...healthy, findmnt }, { mounted: "ext4" });
  await kind.create(host, declared);
  rmSync(folder, { recursive: true });
  host.write("mounted", "");
  const fault = `${disk} belongs on ${disk}, which ${access.host} has not mounted; run \`mount ${disk}\` there`;
  expect(await kind.read(host, declared)).toEqual({
    inputs: declared,
    warnings: [`no backup can be made or restored: ${fault}`],
  });
  expect(await kind.refuse!(host, declared)).toEqual([fault]);
  host.write("mounted", "ext4");
  expect([await kind.read(host, declared), await kind.refuse!(host, declared)]).toEqual([
    undefined,
    [],
  ]);
});

test("a new destination is announced with the place of the history, until that is copied there", async () => {
  const host = new StandInHost(healthy);
  await kind.create(host, declared);
  const [was, moved] = [join(folder, ".."), join(folder, "../new/a")];
  const news = { ...declared, repository: moved };
  expect(await kind.warn!(host, news, declared)).toEqual([
    expect.stringMatching(`so far stay in a:${was}, .* to a:${was}/new before`),
  ]);
  cpSync(folder, moved, { recursive: true });
  expect(await kind.warn!(host, news, declared)).toEqual([]);
});

// Broken by: comparing the repositories' names alone, which do not have the server's.
test("another server with the same folder gets a repository, and the notes of the old one go", async () => {
  const host = new StandInHost(healthy, { "backups/done": "" });
  const news = { ...declared, server: "b", keeper: { ...access, host: "b" } };
  await kind.update(host, declared, news, ["server"]);
  expect([passphraseOf(), host.text("backups/done")]).toEqual(["first", undefined]);
});

// Broken by: writing the new passphrase alone. No backup would open the repository any more.
test("the repository follows a changed passphrase", async () => {
  const host = new StandInHost(healthy);
  await kind.create(host, declared);
  const news = { ...declared, passphrase: "second" };
  expect((await kind.read(host, news))?.inputs.passphrase).toMatch(/^\[differs/);
  await kind.update(host, declared, news, ["passphrase"]);
  expect(await kind.read(host, news)).toEqual({ inputs: news, warnings: [] });
  expect(passphraseOf()).toBe("second");
});

test.each(["echo edited >", "chmod 0644", "rm"])(
  "a passphrase that was changed by hand is restored: %s",
  async (change) => {
    const host = new StandInHost(healthy);
    await kind.create(host, declared);
    await host.run(access, { text: `${change} /etc/borgmatic/croft/passphrase` });
    const live = (await kind.read(host, declared))!.inputs;
    expect(live.passphrase).toMatch(/^\[differs/);
    await kind.update(host, live, declared, ["passphrase"]);
    expect(await kind.read(host, declared)).toEqual({ inputs: declared, warnings: [] });
  },
);

test("a repository with an unknown passphrase is refused, and none is deleted", async () => {
  const host = new StandInHost(healthy);
  mkdirSync(folder);
  writeFileSync(join(folder, "config"), "somebody's");
  await expect(kind.create(host, declared)).rejects.toThrow(/set backupPassphrase to that one/);
  expect(passphraseOf()).toBe("somebody's");
});

test("a deleted repository is missing, unless its host is declared offline", async () => {
  const host = new StandInHost(healthy);
  await kind.create(host, declared);
  rmSync(folder, { recursive: true });
  expect(await kind.read(host, declared)).toBeUndefined();
  const away = { ...declared, keeper: { ...access, offline: true } };
  expect((await kind.read(host, away))?.inputs).toEqual(away);
});

// Broken by: keeping the cache, from which Borg would take the stale chunks of unchanged files
// again.
test("Borg's files cache is discarded once, and its other caches stay", async () => {
  const paths = ["files", "files.wiki", "chunks"].map((name) => `backups/.cache/borg/a/${name}`);
  const host = new StandInHost(healthy, Object.fromEntries(paths.map((path) => [path, "old"])));
  await kind.create(host, declared);
  expect(paths.map((path) => host.text(path))).toEqual(["old", "old", "old"]);
  const news = { ...declared, cacheVersion: 1 };
  expect((await kind.read(host, news))?.inputs.cacheVersion).toBe(0);
  await kind.update(host, declared, news, ["cacheVersion"]);
  expect(paths.map((path) => host.text(path))).toEqual([undefined, undefined, "old"]);
  expect((await kind.read(host, news))?.inputs).toEqual(news);
  await host.run(access, { text: "echo new >/var/lib/croft/backups/.cache/borg/a/files" });
  await kind.create(host, news);
  expect(host.text(paths[0]!)).toBe("new\n");
});

// Broken by: leaving the copy of the cache in Borg's open transaction, which its next command rolls
// back to.
test.runIf(has("borg"))(
  "the real Borg reads every file again, also after an interrupted backup",
  async () => {
    const host = new StandInHost({ systemctl: "exit 1" });
    const sh = async (text: string) => {
      const setUp = `export HOME=/var/lib/croft/backups BORG_PASSPHRASE=first BORG_REPO=${folder}; cd; `;
      return (await host.run(access, { text: setUp + text })).stdout;
    };
    // "A" is for a file that Borg reads, and "U" for one that it takes from its cache.
    const backUp = (name: string) =>
      sh(`borg create --list ::${name} old newest >log 2>&1 && grep ' old$' log`);
    await kind.create(host, declared);
    await sh("echo a >old; sleep 0.1; echo b >newest");
    expect([await backUp("1"), await backUp("2")]).toEqual(["A old\n", "U old\n"]);
    await sh(`borg create --content-from-command ::3 -- sh -c 'head -c 20M /dev/urandom; exit 1'
    ls .cache/borg/*/txn.active`);
    await kind.update(host, declared, { ...declared, cacheVersion: 2 }, ["cacheVersion"]);
    expect(await backUp("4")).toBe("A old\n");
  },
);

const log = "case $* in *UNIT=*) echo 'Connection closed by remote host' ;; esac";
const failing = { ...healthy, systemctl: "exit 0", journalctl: log };
test.each([
  ["two days", "touch -d '47 hours ago' done", healthy, []],
  ["older", "touch -d '73 hours ago' done", healthy, ["a: its newest backup is 3 days old"]],
  ["none yet", "touch -d '2 hours ago' repository", healthy, []],
  ["none ever", "touch -d '49 hours ago' repository", healthy, ["a: has no backup after 2 days"]],
  [
    "failed",
    "touch done",
    failing,
    ["a: its last backup has failed: Connection closed by remote host"],
  ],
  [
    "failed for days",
    "touch -d '73 hours ago' done",
    failing,
    [
      "a: its newest backup is 3 days old, and the last attempt has failed: Connection closed by remote host",
    ],
  ],
])("a backup that is missing is reported: %s", async (_, text, programs, warnings) => {
  const host = new StandInHost(programs);
  await kind.create(host, declared);
  await host.run(access, { text: `cd /var/lib/croft/backups && ${text}` });
  expect((await kind.read(host, declared))?.warnings).toEqual(warnings);
});

test("an older copy of the repository is reported, with a command that keeps Borg's counter", async () => {
  const message =
    "Cache, or information obtained from the security directory is newer than repository";
  const journalctl = `case $* in *INVOCATION_ID=1f) echo '${message}' ;; *) echo 'Error running configuration file' ;; esac`;
  const notes = [
    ".cache/borg/a/config",
    ".config/borg/security/a/manifest-timestamp",
    ".config/borg/security/a/nonce",
  ].map((path) => `backups/${path}`);
  const host = new StandInHost(
    { borg, journalctl, systemctl: '[ "$1" != show ] || echo 1f' },
    Object.fromEntries(notes.map((path) => [path, "kept"])),
  );
  await kind.create(host, declared);
  const [warning = ""] = (await kind.read(host, declared))!.warnings!;
  expect(warning).toMatch(/^a: its last backup has failed: its repository is older than the one/);
  await host.run(access, { text: warning.split("`")[1]! });
  expect(notes.map((path) => host.text(path))).toEqual([undefined, undefined, "kept"]);
  const refusing = new StandInHost({ borg: `[ $1 = init ] || { echo '${message}' >&2; exit 2; }` });
  await expect(kind.create(refusing, declared)).rejects.toThrow(/is older than .* `rm -rf /);
});
