/** A new `backupPassphrase` with the real Borg. Only its wait for the lock is shortened. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { kind } from "#components/data/backups/kinds/host-backup/kind";
import { access } from "#test/provider/support/world";
import { has } from "#test/support/prerequisites";
import { StandInHost } from "../../kubernetes/stand-in-host";

async function hostWithRepository() {
  const folder = mkdtempSync(join(tmpdir(), "croft-borg-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const repository = join(folder, "a");
  const olds = {
    access,
    keeper: access,
    repository,
    passphrase: "old",
    cacheVersion: 0,
  };
  const news = { ...olds, passphrase: "it's $new" };
  const borg = 'PATH=${PATH##*"$host/bin:"}; exec borg $(echo "$@" | sed "s/wait 120/wait 1/")';
  const host = new StandInHost({ borg, systemctl: "exit 1" });
  await kind.create(host, olds);
  const sh = (text: string) => host.run(access, { text });
  return {
    host,
    olds,
    news,
    change: () => kind.update(host, olds, news, ["passphrase"]),
    overwrite: (text: string) => sh(`printf ${text} >/etc/borgmatic/croft/passphrase`),
    /** As the nightly backup does, with the host's passphrase file. */
    backUp: (name: string) =>
      sh(`export HOME=/var/lib/croft/backups BORG_PASSCOMMAND="cat /etc/borgmatic/croft/passphrase"
        head -c 1M /dev/urandom | borg create ${repository}::${name} -`),
    /** Runs Borg until the returned function is called. It blocks on its input or output. */
    async occupy(args: readonly string[]) {
      const env = { ...process.env, HOME: folder, BORG_REPO: repository, BORG_PASSPHRASE: "old" };
      const child = spawn("borg", args, { env });
      onTestFinished(() => void child.kill());
      await once(child.stdout, "readable");
      return async () => {
        child.stdin.end();
        child.stdout.on("data", () => undefined).resume();
        await once(child, "exit");
      };
    },
  };
}

describe.runIf(has("borg"))("the real Borg", { timeout: 120_000 }, () => {
  // Broken by: writing the host's file although Borg has not changed the key.
  test("while a backup has the lock, the old passphrase stays, and the next run changes it", async () => {
    const { host, olds, news, change, backUp, occupy } = await hostWithRepository();
    const release = await occupy(["with-lock", "::", "sh", "-c", "echo locked; cat"]);
    const error: unknown = await change().catch((error: unknown) => error);
    await release();
    await backUp("first");
    expect(String(error)).toMatch(/is locked .* keeps its passphrase; run `npx croft up` again/);
    expect((await kind.read(host, olds))?.inputs).toEqual(olds);

    await change();
    await backUp("second");
    expect((await kind.read(host, news))?.inputs).toEqual(news);
  });

  test("a restore shares its lock, so the passphrase changes beside it", async () => {
    const { host, news, change, backUp, occupy } = await hostWithRepository();
    await backUp("first");
    const release = await occupy(["extract", "--stdout", "::first"]);
    await change();
    await release();
    await backUp("second");
    expect((await kind.read(host, news))?.inputs).toEqual(news);
  });

  test("a host that is locked out gets back in by the error's advice", async () => {
    const { host, olds, news, change, backUp, overwrite } = await hostWithRepository();
    await overwrite("neither");
    await expect(change()).rejects.toThrow(/another passphrase; set backupPassphrase to that one/);
    expect(host.text("borgmatic/passphrase")).toBe("neither");
    await kind.update(host, news, olds, ["passphrase"]);
    await backUp("first");
  });
});
