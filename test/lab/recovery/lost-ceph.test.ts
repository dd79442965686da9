/**
 * All storage hosts of a site are lost: first alone, under a node whose pods hang in the CephFS,
 * and then with everything else. Each test continues where the one before has ended. Not proved
 * here: virtual disks, and repositories on the CephFS.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { ensureWorkstation } from "#lab/toolchain/workstation";
import { applicationRecipes } from "#lab/mirror/images/applications/recipes";
import { stderrProgress } from "#lab/progress";
import { twinNetwork } from "#lab/twin/plan";
import { quote } from "#provider/shell-file";
import { ensureS3Server, S3Server } from "../../support/s3-server";
import { guestbook } from "../support/applications";
import { ledgerOn } from "../support/ledger";
import { expectResolvedSince, lookupsOn } from "../support/lookups";
import {
  changes,
  each,
  labCeph,
  login,
  notes,
  passphrase,
  RecoverySite,
  sudo,
  unlock,
  yesTo,
} from "../support/recovery";

const stack = "lost-ceph";
const site = new RecoverySite(stack, ["nuc", "nas"]);
const { addressOf, croft } = site;
const ledger = ledgerOn(site);
const long = { timeout: 3_600_000 };

let server: S3Server | undefined;
beforeAll(async () => {
  await ensureS3Server();
  await ensureWorkstation(stderrProgress(), [
    ["borg", "borgbackup"],
    ["rclone", "rclone"],
  ]);
  await site.create({ images: [applicationRecipes.postgres], storage: labCeph });
  server = await S3Server.start(twinNetwork(stack).gateway);
});
afterAll(async () => {
  await server?.stop();
  await site.remove();
});

const saved = ["book/guestbook", "papers"];
const all = [...saved, "cache"];
const fsid = () => site.machines.on("nas", "sed -n 's/.*fsid = //p' /etc/ceph/ceph.conf");

async function backUp(row: string): Promise<void> {
  await site.rows(all, row);
  await ledger.write(row);
  await site.start("nuc");
  await site.start("nuc", "croft-backup-copy");
  await site.rows(all, "too late");
}

async function expectRestored(...rows: readonly string[]): Promise<void> {
  expect(await site.rows(all)).toEqual({ ...each(saved, ...rows), cache: [] });
  await ledger.expectData(rows);
  expect(await site.machines.on("nuc", "! grep -r 'started empty' /var/log/pods/papers_*")).toBe(
    "",
  );
  await site.expectEmptyPreview();
}

test(
  "a site has claims, paths and buckets on Ceph, and its backups in a bucket outside",
  long,
  async () => {
    await site.user.type(
      `npx croft init home me@${addressOf("nuc")},control-plane,worker me@${addressOf("nas")},worker,storage --backups nuc:/srv/backups --alerts none --domain none`,
      ...[...login, ...login, changes, sudo, sudo],
    );
    ledger.declare();
    site.edit({
      "hosts.nas.taints": ["disks=only:NoSchedule"],
      "storage.objects": { users: ["photos"] },
      "releases.book": guestbook,
      "releases.papers": notes("/srv/home/papers"),
      "releases.cache": notes("/srv/home/cache", { allow: ["no-backup"] }),
      "backups.releases.papers": { volumes: { "/srv/home/papers": "stopped" } },
      ...lookupsOn("nuc"),
    });
    await site.firstUp();
    site.edit({ "backups.copyTo": { endpoint: server!.endpoint, bucket: S3Server.bucket } });
    await site.user.type(`export PULUMI_CONFIG_PASSPHRASE=${quote(passphrase)}
    echo ${S3Server.keys.keyId} | npx croft secret set bucketKeyId; echo ${quote(S3Server.keys.secretKey)} | npx croft secret set bucketSecretKey`);
    await site.up();
    await backUp("one");
  },
);

test("a node with a taint has its own CoreDNS too", async () => {
  const nodes = "--sort-by .spec.nodeName -o 'jsonpath={.items[*].spec.nodeName}'";
  expect(await site.kubectl(`-n kube-system get pods -l k8s-app=kube-dns ${nodes}`)).toBe(
    "nas nuc",
  );
  const since = new Date();
  await site.machines.lab("fault", "crash", "nas");
  await site.kubectl("wait node/nas --for=condition=Ready=Unknown --timeout=170s");
  await expectResolvedSince(site, "nuc", since);
  await site.machines.lab("fault", "start", "nas");
  await expect.poll(fsid, { timeout: 300_000 }).toBeTruthy();
});

test("the only storage host is lost, and its volumes come from the backups", long, async () => {
  const formerFsid = await fsid();
  await site.reinstall("nas");
  const line = `host replace nas me@${addressOf("nas")} --yes`;
  const question = await croft(`! ${line}`, ...login, sudo, ["Create a new Ceph?", "no"]);
  expect(question).toMatch(
    /not restored:\n +\/srv\/home\/cache of cache\n +the buckets of photos\n/,
  );

  await croft(line, yesTo("Is it the same?"), yesTo("Create a new Ceph?"));
  await expectRestored("one");
  expect(await fsid()).not.toBe(formerFsid);
  // Broken by: unmounting first, so that the applications restart on the node's own disk.
  const belowMount = "unshare --mount sh -c 'umount --lazy /srv/home && find /srv/home -type f'";
  expect(await site.machines.on("nuc", belowMount)).toBe("");
});

test(
  "the whole site and the workstation are lost, and come back from the bucket",
  long,
  async () => {
    await backUp("two");
    await site.reinstall("nuc");
    await site.reinstall("nas");
    await site.newWorkstation();
    await site.user.type(
      `npx croft recover ${server!.endpoint}/${S3Server.bucket}/home`,
      ["Key ID", S3Server.keys.keyId],
      ["Secret key", S3Server.keys.secretKey],
      ["Passphrase of the backups:", site.backupPassphrase],
      unlock,
      yesTo("Write them to"),
    );
    await croft(
      `host replace nuc me@${addressOf("nuc")} nas me@${addressOf("nas")}`,
      ...[...login, ...login, changes, sudo, sudo],
      yesTo("Create a new Ceph?"),
      yesTo("Go on with empty repositories?"),
      yesTo("Replace nuc and nas?"),
      yesTo("Restore these?"),
    );
    await expectRestored("one", "two");
  },
);
