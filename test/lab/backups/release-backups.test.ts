/**
 * A release's `stopped` backups on another host, and `pulumi up` beside them. Each test continues
 * where the one before has ended. A real database on CephFS is in backups/database-restore. Not
 * proved: NFS, charts.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { DataSite, shellRelease } from "../support/data-site";
import { eventually, LabSite } from "../support/site";
import { statusOf } from "../support/status";

const stack = "saved";
const folder = "/srv/croft/volumes/ledger/ledger-data";

const releases = {
  ledger: {
    ...shellRelease("echo start >>/data/log", "sleep 5; echo end >>/data/log"),
    user: 1234,
  },
  // It stays stopped long enough for a preview, and needs more than Kubernetes' 30 seconds to save.
  slow: shellRelease("echo start >>/data/log", "sleep 40; echo saved >>/data/log"),
};

let data: DataSite;
beforeAll(async () => {
  data = await DataSite.own(stack, (document) => {
    document.delete("web");
    document.set("releases", document.createNode(releases));
    document.setIn(["backups", "releases"], {
      ledger: {
        before: { ledger: "cat /data/rows | cat >/data/dump" },
        volumes: { "ledger-data": "stopped" },
      },
      slow: { volumes: { "slow-data": "stopped" } },
    });
  });
});
afterAll(() => LabSite.remove(stack));

const inLedger = (text: string) => data.inPod("ledger", `cd /data; ${text}`);
const replicas = (release: string) =>
  data.kubectl(`-n ${release} get deployment ${release} -o jsonpath={.spec.replicas}`);
const scaledTo = (release: string, count: string) =>
  eventually(
    `${count} replicas of ${release}`,
    240,
    async () => (await replicas(release)) === count || undefined,
  );

test("the status notes a new release without a backup, with its size", async () => {
  const notes = (await statusOf(data.site)).notes.filter(
    ({ subject }) => subject === "release slow",
  );
  expect(notes.map(({ problem, advice }) => `${problem} | ${advice}`)).toEqual([
    expect.stringMatching(
      /^has no backup yet \([\d.]+ KiB\) \| Run `npx croft backup --release slow/,
    ),
  ]);
});

test("`pulumi up` waits for a backup, in which a container has time to save", async () => {
  await data.inPod("slow", "echo start >/data/log");
  const backup = data.must("backup", "--release", "slow");
  await scaledTo("slow", "0");
  const { stdout } = await data.site.run("pulumi", ["preview", "--diff", "--non-interactive"]);
  expect(stdout).toContain("a backup is running, and `npx croft up` waits for it");
  expect(stdout).not.toContain("spec.replicas");
  await data.site.up();
  expect(await backup).toMatch(/slow is backed up; it was stopped for \d+ s/);
  expect(await data.inPod("slow", "cat /data/log")).toBe("start\nsaved\nstart\n");
});

test("`pulumi up` starts a release whose backup has died", async () => {
  await data.site.on(
    "node1",
    "systemd-run -q --collect -u dying sh /usr/local/lib/croft/backup-releases.sh slow",
  );
  await scaledTo("slow", "0");
  // As if its host had died, with the unit that would start the release.
  await data.site.on(
    "node1",
    "systemctl stop croft-backup-resume; systemctl kill -s KILL dying; true",
  );
  await data.site.up();
  expect(await replicas("slow")).toBe("1");
  await data.site.on("node1", "systemctl start croft-backup-resume");
});

test("a backup after a kill is not clean, until the inventory allows it", async () => {
  data.edit((document) => document.setIn(["releases", "slow", "stopTimeout"], "5s"));
  await data.site.up();
  const { code, said } = await data.croft("backup", "--release", "slow");
  const killed = /not clean: slow did not stop within the stop timeout.*`stopTimeout`.*forced-stop/;
  expect([code, said]).toEqual([1, expect.stringMatching(killed)]);
  expect(await data.attention(/^release slow$/)).toEqual([expect.stringMatching(killed)]);
  expect(await data.must("restore", "--release", "slow", "--yes")).toContain(
    "It is not clean: slow",
  );
  data.edit((document) => document.setIn(["releases", "slow", "allow"], ["forced-stop"]));
  await data.site.up();
  await data.must("backup", "--release", "slow");
  expect(await data.attention(/^release slow$/)).toEqual([]);
});

test("a backup that has shrunk is reported until its size is accepted", async () => {
  await data.inPod("slow", "head -c 4M /dev/urandom >/data/photo");
  await data.must("backup", "--release", "slow");
  await data.inPod("slow", "rm /data/photo");
  expect(await data.must("backup", "--release", "slow")).toContain("no older backup is removed");
  expect(await data.attention(/^release slow$/)).toEqual([
    expect.stringMatching(/^the backup of slow\/slow-data has shrunk from 4.0 MiB to 0.\d KiB/),
  ]);
  expect(await data.must("backup", "accept-sizes")).toContain("release slow");
  expect(await data.attention(/^release slow$/)).toEqual([]);
});

test("a release comes back as it was when it had ended, and the others go on", async () => {
  const others = () =>
    data.kubectl("-n slow get pods -o jsonpath={..containerStatuses[*].containerID}");
  const running = await others();
  expect(running).toContain("containerd://");
  await inLedger("echo one >rows");
  await data.must("backup", "--release", "ledger");
  await inLedger("echo damaged >rows; touch later");
  await data.must("restore", "--release", "ledger", "--yes");
  expect(await inLedger("ls; cat rows dump log; stat -c %u rows")).toBe(
    "dump\nlog\nrows\none\none\nstart\nend\nstart\n1234\n",
  );
  expect(await data.site.on("node1", `cat ${folder}/before-restore-*/rows`)).toBe("damaged\n");
  expect(await others()).toBe(running);
});

test.each(["is being deleted", "is missing"])(
  "a claim that %s is not called unused, and one `npx croft up` repairs it",
  async (state) => {
    await data.kubectl("-n ledger delete pvc ledger-data --wait=false");
    if (state === "is missing") {
      await data.kubectl("-n ledger delete pods --all");
      await eventually(
        "the provisioner",
        120,
        async () => (await data.site.on("node1", `ls ${folder}`)).includes("released") || undefined,
      );
    }
    const pods = () => data.kubectl("-n ledger get pods -o name");
    const before = await pods();
    const { code, said } = await data.croft("backup", "--release", "ledger");
    expect([code, said, await pods()]).toEqual([
      1,
      expect.stringMatching(/ledger-data was deleted.*Run `npx croft up`/),
      before,
    ]);
    const status = (await data.croft("status")).said;
    expect(status).toContain(`volume ledger/ledger-data: its PersistentVolumeClaim ${state}`);
    expect(status).not.toContain("volumes.erase");
    await data.site.up();
    expect(await inLedger("cat rows")).toBe("one\n");
    expect(await data.site.on("node1", `ls ${folder}`)).not.toContain("released");
  },
);

test("the backups of a former control plane are found, and read by the backup server", async () => {
  await data.site.on("gate", "mv /srv/backups/node1 /srv/backups/former");
  await inLedger("echo damaged >rows");
  expect(await data.must("restore", "--release", "ledger", "--yes")).toContain(
    "Unpacking the backup on gate.",
  );
  expect(await inLedger("cat rows")).toBe("one\n");
  await data.site.on("gate", "mv /srv/backups/former /srv/backups/node1");
});

test("a release starts again when its backup is killed", async () => {
  await data.site.on("node1", "systemctl start --no-block croft-backup");
  await scaledTo("ledger", "0");
  await data.site.on("node1", "systemctl kill -s KILL croft-backup; true");
  await scaledTo("ledger", "1");
  expect(await data.site.on("node1", "systemctl show -P Result croft-backup")).toBe("signal\n");
});

test("a preview reports a failed dump, and has nothing to change", async () => {
  await inLedger("rm rows");
  await data.site.on("node1", "! systemctl start croft-backup");
  await inLedger("true");
  const { steps, remarks } = await data.site.previewWithRemarks();
  expect(steps).toEqual([]);
  expect(remarks.map(({ text }) => text).join("\n")).toMatch(
    /node1: its last backup has failed: error: release ledger: .* in ledger: cat: .*No such file/,
  );
});

test("so does the status, which counts only backups that have succeeded", async () => {
  await data.site.on("gate", "systemctl start croft-backup");
  const { problems, layers } = await statusOf(data.site);
  expect(problems.join("\n")).toMatch(/node1: the last backup has failed: .*release ledger/);
  expect(layers["backups"]?.summary).toMatch(/^1 of 2 hosts backed up/);
});
