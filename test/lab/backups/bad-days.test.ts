/**
 * Restores on a bad day, on the site that `init` writes, with MariaDB's rows compared. Croft 0.3.0
 * creates the site and its first backups. The test creates this twin, and removes it. Each test
 * continues where the one before has ended.
 */
import { cpSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type * as initFiles from "#commands/init/files";
import type { Report } from "#commands/status/report";
import {
  backupConstants,
  checkScriptPath,
  configuration,
  home,
} from "#components/data/backups/live/places";
import { guestbook } from "../support/applications";
import { bookOn } from "../support/book";
import { declareInitSite } from "../support/init-site";
import { takeOver } from "../support/released";
import { releasedProject, updateCroft } from "../support/released-project";
import { eventually, LabSite } from "../support/site";

const stack = "badday";
const volume = "/srv/croft-local/book/db-var-lib-mysql";
const saved = ["saved"];

let project: string;
let site: LabSite;
let releasedInit: typeof initFiles | undefined;
const { croft, must, kubectl, rows } = bookOn(() => site, stack);

const declare = (backups: string) =>
  declareInitSite(
    stack,
    { backups, edits: { "releases.book": guestbook } },
    releasedInit?.siteFiles,
  );
const on = (host: string, text: string) => site.on(host, `set -e; ${text}`);
const backUp = () => must("backup", "--release", "book");
/** The nightly backup without the releases. @returns systemd's word for its result */
const night = (host: string) =>
  on(
    host,
    `touch ${backupConstants.CLUSTER_ONLY}; systemctl start croft-backup 2>/dev/null || :; systemctl show -P Result croft-backup`,
  );

/** What `status` says about backups and etcd. */
async function attention(): Promise<string> {
  const { attention } = JSON.parse((await croft("status", "--json")).said) as Report;
  return attention
    .map(({ subject, problem, advice }) => `${subject}: ${problem} | ${advice}\n`)
    .filter((line) => /backup|repositor|etcd/.test(line))
    .join("");
}

const remarks = async () => JSON.stringify((await site.previewWithRemarks()).remarks);

async function expectRestore(): Promise<string> {
  await rows("after the backup");
  const said = await must("restore", "--release", "book", "--yes");
  expect(await rows()).toEqual(saved);
  return said;
}

async function whileStopped(text: string): Promise<void> {
  await kubectl("scale deployment db --replicas 0");
  await kubectl("wait pod -l app.kubernetes.io/name=db --for delete --timeout 120s");
  await on("one", `cd ${volume}; ${text}`);
  await kubectl("scale deployment db --replicas 1");
  await rows();
}

beforeAll(async () => {
  declare("two:/srv/backups");
  project = releasedProject("62283baa", stack);
  releasedInit = createRequire(`${project}/`)("./dist/commands/init/files.js") as typeof initFiles;
  declare("two:/srv/backups");
  cpSync(`stacks/${stack}.yaml`, join(project, `stacks/${stack}.yaml`));
  site = (await LabSite.bare(stack)).in(project, {});
  await site.up();
  await rows(saved[0]);
  await Promise.all(["one", "two"].map((host) => on(host, "systemctl start croft-backup")));
  releasedInit = undefined;
  declare("two:/srv/backups");
  updateCroft(project);
});
afterAll(async () => {
  await LabSite.remove(stack);
  rmSync(project, { recursive: true });
});

test("a backup of 0.3.0 restores, and `pulumi up` gives its repositories a reserve", async () => {
  expect(await attention()).toBe("");
  await expectRestore();
  await takeOver(site, project);
  expect(await rows()).toEqual(saved);
  expect(await on("two", "cat /srv/backups/*/config | grep -c 'free_space = [1-9]'")).toBe("2\n");
  expect(await site.preview()).toEqual([]);
});

test("a full backup disk restores, also for a host that has lost all its notes", async () => {
  await on(
    "two",
    `mount --bind /srv/backups /mnt; mount --make-private /mnt; mount -t tmpfs -o size=99m full /srv/backups
    cp -aT /mnt /srv/backups; umount /mnt; cat /dev/zero >/srv/backups/films || :`,
  );
  expect(await croft("backup", "--release", "book")).toEqual({
    code: 1,
    said: expect.stringMatching(/^.*\n.*is full; make room with `npx croft backup prune`.*\n$/),
  });
  await on("one", `mv ${home} ${home}.was`);
  const { code, output } = await site.tryUp();
  expect(output).toMatch(/The changes are applied, but the state is not backed up: .* is full/);
  expect(code).not.toBe(0);
  expect(await attention()).toMatch(/^two: no backup can be made, since the disk of .*\n$/);
  expect(await expectRestore()).toContain("since its disk is full");
  await on("two", "umount /srv/backups");
  expect(await must("backup", "prune", "--yes")).toContain("Deleted 0 backups.\nThe disk has room");
});

test("a dead host's lock does not block a restore, and the advice removes it", async () => {
  await on("two", "cd /srv/backups/one; mkdir lock.exclusive; touch lock.exclusive/dead@1.1-0");
  expect(await must("restore", "--release", "book", "--list")).toContain("/ibdata1\n");
  await on("two", (await attention()).split("`")[1]!);
  expect([await night("one"), await attention()]).toEqual(["success\n", ""]);
});

test("the nightly backup rebuilds a damaged cache", async () => {
  await on("one", `for file in ${home}/.cache/borg/*/chunks; do echo damaged >$file; done`);
  expect(await night("one")).toBe("success\n");
});

test("no repository is created while the backup disk is not mounted", async () => {
  await on(
    "two",
    "mv /srv/backups /srv/disk; mkdir /srv/backups; echo '/srv/disk /srv/backups none bind,nofail' >>/etc/fstab",
  );
  expect((await site.tryUp()).output).toContain("which two has not mounted");
  expect(await on("two", "ls -A /srv/backups")).toBe("");
  await on("two", (await attention()).split("`")[1]!);
  expect(await attention()).toBe("");
});

test("a new destination is announced, and the history can be taken along", async () => {
  declare("two:/srv/new");
  cpSync(`stacks/${stack}.yaml`, join(project, `stacks/${stack}.yaml`));
  expect(await remarks()).toContain("the backups made so far stay in two:/srv/backups");
  await site.up();
  expect(await attention()).toContain("release book: has no backup yet");
  await on("two", "mv /srv/new /srv/unused; cp -a /srv/backups /srv/new");
  expect(await attention()).toBe("");
});

test("a bad sector is named, and the backup after the repair has the unchanged file again", async () => {
  await on("one", `head -c 40M /dev/urandom | tee /root/photo >${volume}/data/photo`);
  await backUp();
  await on(
    "two",
    `segment=$(find /srv/new/one/data -type f -size +39M)
    dd if=/dev/zero of=$segment bs=512 seek=40000 count=1 conv=notrunc status=none`,
  );
  expect(await croft("restore", "--release", "book", "--yes")).toEqual({
    code: 1,
    said: expect.stringMatching(
      /\n {2}db-var-lib-mysql\/photo\n[^]*Nothing was changed.* --to FOLDER/,
    ),
  });
  await on("one", `rm -r ${home}/.borgmatic/checks`);
  await night("one");
  expect(await attention()).toContain(
    "is damaged; docs/recovery/repositories.md#a-damaged-repository",
  );
  await on("one", `echo YES | borgmatic --config ${configuration} check --repair --force`);
  // That has left out the archives of releases.
  await night("one");
  expect(await attention()).toContain(
    "is damaged; docs/recovery/repositories.md#a-damaged-repository",
  );
  await on("one", `echo YES | sh ${checkScriptPath} --repair`);
  await backUp();
  await expectRestore();
  await on("one", `cmp /root/photo ${volume}/data/photo`);
  expect([await night("one"), await attention()]).toEqual(["success\n", ""]);
});

test("a volume behind a symbolic link, on a disk without room for it twice, is restored", async () => {
  await whileStopped(`head -c 200M /dev/urandom >data/film; mkdir /srv/small
    mount -t tmpfs -o size=$(($(du -sm --apparent-size data | cut -f1) * 2 - 150))m small /srv/small
    mv data /srv/small/; ln -s /srv/small/data data`);
  await backUp();
  await on("one", `rm ${volume}/data/photo`);
  const said = await expectRestore();
  await on("one", `test -L ${volume}/data; cmp /root/photo /srv/small/data/photo`);
  await whileStopped(/run as root on one: (.*)/.exec(said)![1]!);
  expect(await rows()).toEqual([...saved, "after the backup"]);
});

test("the only etcd is damaged, and comes back from the last backup that has a snapshot", async () => {
  const was = await rows();
  await on(
    "one",
    `export CONTAINER_RUNTIME_ENDPOINT=unix:///run/containerd/containerd.sock; systemctl stop kubelet
    crictl --timeout 60s stop --timeout 10 $(crictl ps -q --name '^(kube-apiserver|etcd)$')
    dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 count=16 conv=notrunc status=none; systemctl start kubelet`,
  );
  expect(await night("one")).toBe("exit-code\n");
  await eventually(
    "the advice",
    120,
    async () =>
      /etcd is damaged on one \| Run `npx croft restore --cluster/.test(await attention()) ||
      undefined,
  );
  expect(await must("restore", "--cluster", "--yes")).toContain("have no snapshot of the cluster");
  await site.up();
  expect([await rows(), await site.preview()]).toEqual([was, []]);
});
