/**
 * The copy in a bucket, there and back, with Debian's Borg and rclone and a real S3 server. Not
 * proved here: systemd, SSH, and a provider's server. test/lab/backups/backup-copy.test.ts has the
 * first two.
 */
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { parseSource } from "#commands/recover/source";
import { fetchState } from "#commands/recover/states";
import { fetchCopy } from "#commands/restore/copy";
import { restoreState } from "#commands/restore/state";
import { kind } from "#components/data/backups/kinds/backup-bucket/kind";
import { copyPassphrase, copyScriptPath } from "#components/data/backups/live/bucket";
import { planCopy } from "#components/data/backups/plan-copy";
import { renderCopyScript } from "#components/data/backups/bucket-copy";
import { access } from "#test/provider/support/world";
import { has } from "#test/support/prerequisites";
import { S3Server } from "#test/support/s3-server";
import { host as hostNamed, smallSite } from "#test/support/site";
import { StandInHost } from "../../kubernetes/stand-in-host";

describe.runIf(has("borg", "rclone", "s3Server"))("with a bucket", { timeout: 600_000 }, () => {
  // With this variable, rclone 1.60 does not start. A host's units and scripts do not have it.
  vi.stubEnv("AWS_CA_BUNDLE", undefined);
  let server: S3Server;
  beforeAll(async () => void (server = await S3Server.start()));
  afterAll(() => server.stop());

  /** A site of one host, `nas`, that has no repository yet. */
  function siteNamed(name: string, endpoint = server.endpoint) {
    const folder = mkdtempSync(join(tmpdir(), "croft-bucket-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const site = smallSite({
      name,
      hosts: [hostNamed("nas", 11, [])],
      backups: {
        to: { host: "nas", folder },
        folders: ["/etc"],
        keep: { daily: 7, weekly: 4, monthly: 12 },
        copyTo: { endpoint, bucket: S3Server.bucket },
      },
    });
    const plan = planCopy(site)!;
    const declared = { access, bucket: plan.bucket, ...S3Server.keys };
    const host = new StandInHost({ systemctl: "exit 1" }, { "metrics/other.prom": "" });
    const start = `set -e; cd ${folder}; export HOME=${folder}/_home BORG_PASSPHRASE=horse`;
    const sh = async (text: string, stdin = "") =>
      (await host.run(access, { text: `${start}\n${text}` }, { stdin })).stdout;
    const root = join(server.folder, name);
    return {
      ...{ site, folder, declared, host, sh },
      async setUp() {
        await kind.create(host, declared);
        await sh(`put 0644 ${copyScriptPath}`, renderCopyScript(plan));
        await sh(`put 0600 ${copyPassphrase}`, "horse");
        await sh("borg init --encryption repokey-blake2 nas 2>/dev/null");
      },
      /** Makes archives, each of one file that has its name and much else. */
      backUp: (...names: string[]) =>
        sh(`for name in ${names.join(" ")}; do
          { echo $name; head -c 300000 /dev/urandom; } | borg create nas::$name -; done`),
      /** @returns the last line of its log if it fails, and "" otherwise */
      copy: async () =>
        (
          await sh(`env -u BORG_PASSPHRASE sh ${copyScriptPath} >_log 2>&1 || tail -n 1 _log`)
        ).trim(),
      /** The hashes of the bucket's files, by path. */
      objects: () =>
        Object.fromEntries(
          readdirSync(root, { recursive: true, encoding: "utf8" })
            .filter((path) => statSync(join(root, path)).isFile())
            .map((path) => [
              path,
              createHash("md5")
                .update(readFileSync(join(root, path)))
                .digest("hex"),
            ]),
        ),
      /**
       * @returns what the command says, and the archives of the download, whose data are verified
       */
      async fetch(at?: string, hosts = site.hosts) {
        const said: string[] = [];
        const backups = { ...site.backups!, to: { host: hosts[0]!.name, folder } };
        const context = {
          site: { ...site, hosts, backups },
          session: host,
          say: (line: string) => said.push(line),
        };
        await fetchCopy({ stack: "home", yes: true, ...(at && { at }) }, context);
        // A full check would report the chunks of pruned archives, which the bucket keeps, as
        // orphans.
        const list = `borg check --repository-only _restored/nas
          for name in $(borg list --short _restored/nas); do borg extract --stdout _restored/nas::$name >_data; head -n 1 _data; done`;
        return { said, archives: (await sh(list)).trim().split("\n") };
      },
    };
  }

  /** The times of the complete copies, as `--at` takes them. */
  const timesOf = (objects: object) =>
    Object.keys(objects)
      .flatMap((path) => /copies\/(.*)Z/.exec(path)?.[1]?.replaceAll(".", ":") ?? [])
      .sort();
  const largestSegment = "$(ls -S nas/data/0/* | head -n 1)";
  const damaged = /^error: repository nas: it is damaged, so its copy stays as it is; see /;
  const aMonthPasses = "touch -d '31 days ago' /var/lib/croft/backups-copy/obsolete/*";

  // As Cloudflare R2 does.
  test("a server that names versions, but serves none by name, gets the copy", async () => {
    const proxy = spawn("python3", [
      "test/components/data/backups/versioned-bucket.py",
      new URL(server.endpoint).host,
    ]);
    onTestFinished(() => void proxy.kill());
    const lines = createInterface(proxy.stdout);
    const [port] = (await once(lines, "line")) as [string];
    const uploads: string[] = [];
    lines.on("line", (path) => uploads.push(path));
    const site = siteNamed("versions", `http://127.0.0.1:${port}`);
    await site.setUp();
    await site.backUp("monday");
    // The largest segment is sent in parts, as those above 200 MiB are.
    await site.sh(`RCLONE_S3_UPLOAD_CUTOFF=100k env -u BORG_PASSPHRASE sh ${copyScriptPath}`);
    expect((await site.fetch()).archives).toEqual(["monday"]);
    await expect.poll(() => uploads.join()).toContain("partNumber=");
  });

  test("keys and buckets that do not work are refused, and the working ones stay", async () => {
    const { host, declared } = siteNamed("keys");
    expect(await kind.read(host, declared)).toBeUndefined();
    expect(await kind.refuse!(host, declared)).toEqual([]);
    await kind.create(host, declared);
    const refusal = /the bucket refuses the keys.*`npx croft secret set bucketSecretKey`/;
    for (const wrong of [{ keyId: "another" }, { secretKey: "another" }])
      expect(await kind.refuse!(host, { ...declared, ...wrong })).toEqual([
        expect.stringMatching(refusal),
      ]);
    await expect(kind.create(host, { ...declared, secretKey: "another" })).rejects.toThrow(refusal);
    const bucket = { ...declared.bucket, path: "misspelt/keys" };
    expect(await kind.refuse!(host, { ...declared, bucket })).toEqual([
      `${server.endpoint}/misspelt/keys: the bucket does not exist; create it, or correct backups.copyTo`,
    ]);
    expect(await kind.read(host, declared)).toEqual({ inputs: declared, warnings: [] });
    expect(host.text("metrics/croft-backup-copy.prom")).toMatch(
      /^croft_backup_copy_seconds \d+\n$/,
    );
    await host.run(access, { text: "touch -d '3 days ago' /var/lib/croft/backups-copy/since" });
    expect((await kind.read(host, declared))?.warnings).toEqual([
      "a: the backups have not been copied to the bucket for 3 days",
    ]);
    await kind.delete(host, declared);
    expect(
      ["borgmatic/rclone.conf", "metrics/croft-backup-copy.prom"].map((path) => host.text(path)),
    ).toEqual([undefined, undefined]);
    expect(readdirSync(server.folder, { recursive: true }).join()).not.toContain("_test");
  });

  // Broken by: `rclone sync`, or any copy without Borg's lock.
  test("a copy waits for a running backup, and outlives what happens to the repository", async () => {
    const { host, sh, setUp, backUp, copy, objects, fetch } = siteNamed("damage");
    await setUp();
    expect([await copy(), host.text("backups-copy/done")]).toEqual(["", undefined]);
    await backUp("a", "b");
    // This backup ends only after the copy has been waiting for a while.
    await sh(`(until [ -d _staging ]; do sleep 0.2; done; sleep 4; echo c) | borg create nas::c - &
      until [ -d nas/lock.exclusive ]; do sleep 0.2; done
      env -u BORG_PASSPHRASE sh ${copyScriptPath}; wait`);
    const before = objects();
    expect(host.text("backups-copy/done")).toBe("");

    await sh(`cp -a nas _good; truncate -s 1000 ${largestSegment}`);
    expect(await copy()).toMatch(damaged);
    await sh("rm -r nas; cp -a _good nas; sed -i '/^key/,$d' nas/config");
    expect(await copy()).toMatch(damaged);
    await sh("rm -r nas; cp -a _good nas; borg delete --glob-archives '*' nas; borg compact nas");
    expect(await copy()).toMatch(/it has no backups any more, so its copy stays as it is/);
    await sh("cp -a nas _emptied; rm -r nas/*");
    expect(await copy()).toMatch(/it is missing, so its copy stays as it is/);
    expect(objects()).toEqual(before);

    await sh("rmdir nas; mv _emptied nas");
    await backUp("d");
    expect(await copy()).toBe("");
    expect(objects()).toMatchObject(before);
    const [first] = timesOf(before);
    const { said, archives } = await fetch();
    expect(archives).toEqual(["d"]);
    expect(said[1]).toContain(`--at "${first!.replace("T", " ")}" takes the last copy of another`);
    expect((await fetch(first)).archives).toEqual(["a", "b", "c"]);
    await expect(sh("echo e | borg create _restored/nas::e -")).rejects.toThrow(/free space/);
  });

  // Broken by: adding the segments of another history to those with the same numbers.
  test("the copy of a host that has left the inventory is fetched too", async () => {
    const { setUp, backUp, copy, fetch } = siteNamed("former");
    await setUp();
    await backUp("a");
    expect(await copy()).toBe("");
    expect((await fetch(undefined, [hostNamed("successor", 11, [])])).archives).toEqual(["a"]);
  });

  test("an older copy of the repository that was put back gets a folder of its own", async () => {
    const { sh, setUp, backUp, copy, objects, fetch } = siteNamed("older");
    await setUp();
    await backUp("a");
    expect(await copy()).toBe("");
    await sh("cp -a nas _older");
    await backUp("b");
    expect(await copy()).toBe("");
    const before = objects();
    await sh("rm -r nas _home; mv _older nas");
    await backUp("c", "d");
    expect(await copy()).toBe("");
    expect(objects()).toMatchObject(before);
    expect((await fetch()).archives).toEqual(["a", "c", "d"]);
  });

  test("what was pruned leaves the bucket a month later, and only after a check", async () => {
    const { sh, setUp, backUp, copy, objects, fetch } = siteNamed("pruned");
    await setUp();
    await backUp("a", "b");
    expect(await copy()).toBe("");
    const first = objects();
    await sh(`borg delete nas::a; borg compact nas; ${aMonthPasses}`);
    expect(await copy()).toBe("");
    expect((await fetch(timesOf(first)[0])).archives).toEqual(["a", "b"]);

    // The bucket makes up for a segment that is lost at home, until the next check notices it.
    await sh(`lost=${largestSegment}; echo $lost >_lost; mv $lost _segment`);
    expect(await copy()).toBe("");
    expect((await fetch()).archives).toEqual(["b"]);
    const before = objects();
    await sh(aMonthPasses);
    expect(await copy()).toMatch(damaged);
    expect(objects()).toEqual(before);

    await sh("mv _segment $(cat _lost)");
    expect(await copy()).toBe("");
    expect(timesOf(objects()).slice(0, -1)).toEqual(timesOf(before).slice(1));
    expect(
      Object.keys(first).filter((path) => /data/.test(path) && !(path in objects())),
    ).not.toEqual([]);
    expect((await fetch(timesOf(before)[1])).archives).toEqual(["b"]);
  });

  test("a reinstalled host reads the state from the bucket, and keeps no key", async () => {
    const { site, folder, sh, setUp, copy, objects } = siteNamed("state");
    await setUp();
    await sh(`mkdir _state; cd _state; for file in state.json Pulumi.home.yaml inventory.yaml; do echo "my $file" >$file; done
      borg create ../nas::state@2026-12-01T10:12:00 *`);
    expect(await copy()).toBe("");
    const tar = join(server.folder, "state/_state/state@2026-12-01T10:12:00.tar");
    expect(readFileSync(tar, "latin1"), Object.keys(objects()).join()).not.toContain("my state");

    const session = new StandInHost();
    const typing = (...typed: string[]) => ({
      ...{ site, session, project: folder, env: process.env, say: () => undefined },
      askSecretly: () => Promise.resolve(typed.shift()!),
    });
    const restore = (...typed: string[]) =>
      restoreState({ stack: "home", fromCopy: true }, typing(...typed));
    const { keyId, secretKey } = S3Server.keys;
    await expect(restore(keyId, "another", "horse")).rejects.toThrow(
      /the bucket refuses the keys.*; run this again with the right ones/,
    );
    await restore(keyId, secretKey, "horse");
    expect(readFileSync(join(folder, "restored/home/state.json"), "utf8")).toBe("my state.json\n");
    expect(session.text("borgmatic/rclone.conf")).toBeUndefined();

    // Broken by: unpacking the bucket's file beside the passphrase.
    const source = parseSource(`${server.endpoint}/${S3Server.bucket}/state`);
    const recover = (...typed: string[]) =>
      fetchState({ source, at: undefined, yes: true }, typing(...typed));
    const name = "state@2026-12-02T00:00:00";
    await sh(`cd _state; export BORG_PASSPHRASE=theirs; borg init -e repokey repository 2>&1
      borg create repository::${name} *.*; printf theirs >passphrase`);
    for (const [change, refusal] of [
      [":", /passphrase.* is (wrong|incorrect)/],
      ["ln -s ../.. repository/link", /it has links or devices/],
    ] as const) {
      await sh(`cd _state; ${change}; tar -cf state.tar repository passphrase
        rclone --config /etc/borgmatic/croft/rclone.conf copyto state.tar copy:_state/${name}.tar`);
      for (const read of [restore, recover])
        await expect(read(keyId, secretKey, "horse")).rejects.toThrow(refusal);
    }
    const earlier = await fetchState(
      { source, at: "2026-12-01", yes: true },
      typing(keyId, secretKey, "horse"),
    );
    expect(String(earlier!.files.get("state.json"))).toBe("my state.json\n");
  });
});
