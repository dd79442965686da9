/** Backups and restores of a real MariaDB on CephFS, and `pulumi up` beside them. Not proved: NFS, the kernel's CephFS driver. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { DataSite, shellRelease } from "./support/data-site";
import { eventually } from "./support/site";
import { statusOf } from "./support/status";

let data: DataSite;
beforeAll(async () => {
  data = await DataSite.raise((document) => {
    // It stays stopped long enough for a preview, and needs more than Kubernetes' 30 seconds to save.
    const slow = shellRelease("echo start >>/data/log", "sleep 40; echo saved >>/data/log");
    document.setIn(["releases", "slow"], slow);
    document.setIn(["backups", "releases", "slow"], {});
  });
});
afterAll(() => data.close("book", "slow"));

const replicas = () => data.kubectl("-n slow get deployment slow -o jsonpath={.spec.replicas}");
const stopped = () =>
  eventually("the stop of slow", 240, async () => (await replicas()) === "0" || undefined);

test("the status lists a release without a backup, with its size", async () => {
  expect(await data.attention(/^release slow$/)).toEqual([
    expect.stringMatching(
      /^has no backup yet \([\d.]+ KiB\) \| Run `npx croft backup --release slow/,
    ),
  ]);
});

test.each([
  ["that makes the backups", "node1"],
  ["beside it", "node2"],
])("a database on the host %s comes back with its rows", async (_, host) => {
  data.edit((document) => document.setIn(["releases", "book", "programs", "db", "host"], host));
  await data.site.up();
  await data.rows(`${host}: before the first backup`);
  // This reads all files on node1, and restarts the database.
  await data.must("backup", "--release", "book");
  const expected = await data.rows(`${host}: after the restart`);
  await data.must("backup", "--release", "book");
  await data.rows(`${host}: after the last backup`);
  const said = await data.must("restore", "--release", "book", "--yes");
  expect(said).toMatch(/The backup has \d+ files with \d+ MiB\.[^]*book: restored/);
  expect(await data.kubectl("-n book get deployments -o jsonpath={..readyReplicas}")).toBe("1 1");
  expect(await data.rows()).toEqual(expected);
});

test("`pulumi up` waits for a backup, in which a container has time to save", async () => {
  await data.inPod("slow", "echo start >/data/log");
  const backup = data.must("backup", "--release", "slow");
  await stopped();
  const { stdout } = await data.site.run("pulumi", ["preview", "--diff", "--non-interactive"]);
  expect(stdout).toContain("a backup is running, and `pulumi up` waits for it");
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
  await stopped();
  // As if its host had died, with the unit that would start the release.
  await data.site.on(
    "node1",
    "systemctl stop croft-backup-resume; systemctl kill -s KILL dying; true",
  );
  await data.site.up();
  expect(await replicas()).toBe("1");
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

test("after every host's first backup, the lines of volumes and backups are quiet", async () => {
  for (const host of ["gate", "node1", "node2", "node3"])
    await data.site.on(host, "systemctl start croft-backup");
  const { layers, problems } = await statusOf(data.site);
  expect([layers["volumes"]?.state, layers["backups"]?.state], problems.join("\n")).toEqual([
    "ok",
    "ok",
  ]);
  expect(await data.site.on("gate", "cat /var/lib/croft/backups/sizes/host")).toMatch(
    /^host (\d{4,}) \1\n$/,
  );
  await data.site.quiet(120);
});
