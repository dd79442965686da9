/**
 * The whole disaster, step by step with `restore` and plain Pulumi: the only host and Pulumi's
 * state are lost, and an application comes back with its data from a bucket outside the site. The
 * test creates this twin, and removes it. Each test continues where the one before has ended. Not
 * proved here: a provider's S3 server, and several hosts.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stackPaths } from "#lab/paths";
import { twinNetwork } from "#lab/twin/plan";
import { ensureS3Server, S3Server } from "../../support/s3-server";
import { guestbook } from "../support/applications";
import { bookOn } from "../support/book";
import { declareInitSite } from "../support/init-site";
import { LabSite } from "../support/site";
import { lineOf } from "../support/steps";
import { inTerminal } from "../support/terminal";

const stack = "burnt";
const { gateway } = twinNetwork(stack);
const paths = stackPaths(process.cwd(), stack);
const { keyId, secretKey } = S3Server.keys;
const passphrase = "correct horse battery staple";
const long = { timeout: 2_400_000 };

function declare(timeout?: string): void {
  declareInitSite(stack, {
    machines: ["one,control-plane,worker,monitoring"],
    edits: {
      "backups.folders": ["/srv/papers"],
      "backups.copyTo": server && { endpoint: server.endpoint, bucket: S3Server.bucket },
      "releases.book": guestbook,
      "releases.book.timeout": timeout,
    },
  });
}

let site: LabSite;
let server: S3Server | undefined;
beforeAll(async () => {
  await ensureS3Server();
  declare();
  site = await LabSite.bare(stack);
  server = await S3Server.start(gateway);
  declare();
});
afterAll(async () => {
  await server?.stop();
  rmSync(join("restored", stack), { recursive: true, force: true });
  await LabSite.remove(stack);
});

const { croftLine, croft, must, rows, refusal } = bookOn(() => site, stack);
const set = (setting: string, value: string) =>
  site.on("workstation", `pulumi config set --secret croft:${setting} '${value}'`);
const start = (unit: string) =>
  site.on("one", `systemctl start ${unit} || { journalctl -n 30 -u ${unit}; exit 1; }`);
/** A busy host may not answer in time. */
const status = () =>
  expect.poll(async () => (await croft("status")).said, { timeout: 180_000, interval: 2000 });
const idOf = () => site.on("one", "grep '^id' /srv/backups/one/config");
const seriesInBucket = () => readdirSync(join(server!.folder, stack, "one"));

test("a site copies its backups and its state to the bucket", long, async () => {
  expect(await refusal()).toContain("run `npx croft secret set bucketKeyId`");
  await set("backupPassphrase", passphrase);
  await set("secretSeed", "a seed that only the backup of the state has");
  await set("bucketKeyId", keyId);
  await set("bucketSecretKey", secretKey);
  await site.up();
  expect(await rows("before the fire")).toEqual(["before the fire"]);
  await status().toContain("one: the backups have no copy in the bucket yet");

  await site.on("one", "mkdir /srv/papers && echo 'my will' >/srv/papers/will");
  await must("backup", "state");
  await start("croft-backup");
  await start("croft-backup-copy");
  await status().toMatch(/backups +ok .*; copied to the bucket \d+ \w+ ago/);
  expect(await site.preview()).toEqual([]);
  const state = (await site.run("pulumi", ["stack", "export"])).stdout;
  expect(state + (await site.on("one", "journalctl -q"))).not.toContain(secretKey);
});

test("a preview refuses wrong keys, and shows keys that others can read", long, async () => {
  await set("bucketSecretKey", "a-wrong-secret");
  expect(await refusal()).toContain("the bucket refuses the keys");
  await set("bucketSecretKey", secretKey);
  await site.on("one", "chmod 0644 /etc/borgmatic/croft/rclone.conf");
  expect((await site.preview()).map(lineOf)).toEqual([
    "update croft:backups:BackupBucket bucket-one: secretKey",
  ]);
});

test("a copy that fails for days is in the status, and has an alert", long, async () => {
  await site.on(
    "one",
    `sed -i 's/^secret_access_key.*/secret_access_key = revoked/' /etc/borgmatic/croft/rclone.conf
    touch -d '3 days ago' /var/lib/croft/backups-copy/done; ! systemctl start croft-backup-copy`,
  );
  await status().toContain(
    "one: the backups have not been copied to the bucket for 3 days; the last copy to the bucket has failed: the bucket refuses the keys",
  );
  // It is pending for five minutes before it fires.
  const alerts = `curl -s --noproxy '*' ${await site.output("prometheus")}api/v1/alerts`;
  await expect
    .poll(() => site.on("one", alerts), { timeout: 180_000, interval: 5000 })
    .toContain("The backups have not been copied to the bucket for 3d");
});

let lostId: string;

test(
  "after the loss of the host and the state, the state comes from the bucket",
  long,
  async () => {
    await rows("after the last backup");
    lostId = await idOf();
    // What the docs say to keep, beside the inventory and the secrets above. The lab has the SSH
    // key and the host's address.
    const stackPassphrase = readFileSync(paths.passphrase);
    await site.lab("down");
    site = await LabSite.bare(stack);
    expect(await site.resources()).toEqual([]);
    await site.on("one", "test ! -e /srv/backups && test ! -e /srv/croft-local");
    await site.on("workstation", `pulumi stack rm --yes --preserve-config ${stack}`);
    rmSync(paths.config);
    writeFileSync(paths.passphrase, stackPassphrase);

    await site.on("one", "apt-get update -q && apt-get install -qy borgbackup rclone");
    const line = ["node", ...croftLine("restore", "state", "--from-copy")].join(" ");
    const said = await inTerminal(line, site.environment, [
      ["Key ID of the bucket", keyId],
      ["Secret key of the bucket", secretKey],
      ["Passphrase of the backups", passphrase],
    ]);
    expect(said).toContain(`pulumi stack import --file restored/${stack}/state.json`);
    expect(said).not.toContain(secretKey);
    // The lab keeps the stack's configuration in a folder of its own.
    await site.on(
      "workstation",
      `cp restored/${stack}/Pulumi.${stack}.yaml ${paths.config} &&
    (cd "$(dirname ${paths.config})" && pulumi stack select --create ${stack}) &&
    pulumi stack import --file restored/${stack}/state.json`,
    );
  },
);

test("the application comes back with its data, and a host's files too", long, async () => {
  // The cluster comes back in the first run, and its objects in the second.
  expect((await site.tryUp()).errors.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^The Kubernetes API is back, .* run `pulumi up` again$/),
  ]);
  // The database waits for its local volume, instead of starting empty.
  declare("60s");
  const { code, output } = await site.tryUp();
  declare();
  expect(code, output).not.toBe(0);
  await site.on("one", "test ! -e /srv/croft-local/book/db-var-lib-mysql/data");
  expect((await croft("restore", "--from-copy")).said).toContain(
    "--fetch-copy --stack burnt` first",
  );
  expect(await must("restore", "--fetch-copy", "--yes")).toMatch(/one: the copy of .* UTC/);
  await must("restore", "--from-copy", "--release", "book", "--yes");
  await site.up();
  expect(await rows()).toEqual(["before the fire"]);
  await must("restore", "--from-copy", "one", "/srv/papers", "--yes");
  expect(await site.on("one", "cat /srv/papers/will")).toBe("my will\n");
  expect(await site.preview()).toEqual([]);
});

test("new backups go to a new repository, and its copy beside the old one", long, async () => {
  const [old, ...others] = seriesInBucket();
  expect(others).toEqual([]);
  const filesOfOld = () =>
    readdirSync(join(server!.folder, stack, "one", old!), { recursive: true });
  const before = filesOfOld();
  await must("backup", "state");
  await start("croft-backup");
  await start("croft-backup-copy");
  expect(await idOf()).not.toBe(lostId);
  expect(await must("restore")).toMatch(/^one: 1 backup, .*\nrelease book: 1 backup, /);
  expect(seriesInBucket()).toHaveLength(2);
  expect(filesOfOld()).toEqual(before);
});
