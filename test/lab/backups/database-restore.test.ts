/**
 * Backups and restores of a real MariaDB on CephFS. Not proved: NFS, the kernel's CephFS driver.
 */
import { afterAll, beforeAll, expect, onTestFailed, onTestFinished, test } from "vitest";
import { DataSite, shellRelease } from "../support/data-site";
import { suiteTest } from "../support/gate";
import { ownBorg, sumBytes } from "../support/library";
import { statusOf } from "../support/status";

const database = ["releases", "book", "programs", "db"];

let data: DataSite;
beforeAll(async () => {
  data = await DataSite.raise((document) => {
    document.setIn([...database, "host"], "node1");
    document.setIn(["releases", "album"], {
      ...shellRelease(":", "printf new 1<>/data/late"),
      host: "node3",
    });
    document.setIn(["backups", "releases", "album"], { volumes: { "album-data": "live" } });
  });
});
afterAll(() => data.close("book", "album"));

async function expectRestored(host: string): Promise<void> {
  await data.rows(`${host}: before the first backup`);
  // This reads all files on node1.
  await data.must("backup", "--release", "book");
  const expected = await data.rows(`${host}: after the first backup`);
  await data.must("backup", "--release", "book");
  await data.rows(`${host}: after the last backup`);
  const said = await data.must("restore", "--release", "book", "--yes");
  expect(said).toMatch(/The backup has \d+ files with \d+ MiB\.[^]*book: restored/);
  expect(await data.kubectl("-n book get deployments -o jsonpath={..readyReplicas}")).toBe("1 1");
  expect(await data.rows()).toEqual(expected);
}

test("a database on the host that makes the backups comes back with its rows", () =>
  expectRestored("node1"));

test("so does one on another host", async () => {
  data.edit((document) => document.setIn([...database, "host"], "node2"));
  await data.site.up();
  await expectRestored("node2");
});

test("a library that another host writes to, until its stop, gets back the files that differ", async () => {
  const inAlbum = (text: string) => data.inPod("album", `cd /data; ${text}`);
  const inode = await inAlbum("echo old | tee same edited late >gone; stat -c %i same");
  await data.must("backup", "--release", "album");
  await inAlbum("printf new 1<>edited; mv gone added");
  await data.must("restore", "--release", "album", "--yes");
  expect(await inAlbum("grep . *; stat -c %i same")).toBe(
    `edited:old\ngone:old\nlate:old\nsame:old\n${inode}`,
  );
  expect(
    await data.site.on("node2", "cd /srv/home/volumes/album/*/before-restore-*; grep . *"),
  ).toBe("added:old\nedited:new\nlate:new\n");
});

test("a volume with data does not become a local one without a move", async () => {
  const volumes = { "/var/lib/mysql": { size: "1Gi", local: true } };
  onTestFinished(data.edit((document) => document.setIn([...database, "volumes"], volumes)));
  const { code, stdout } = await data.site.run("pulumi", ["preview", "--non-interactive"]);
  expect([code, stdout]).toEqual([1, expect.stringContaining("npx croft move --stack lab")]);
});

suiteTest(
  "after every host's first backup, the lines of volumes and backups are quiet",
  async () => {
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
  },
);

suiteTest("a stand-in for an offline control plane starts no second full copy", async () => {
  const { site } = data;
  const patiently = { timeout: 300_000, interval: 3000 };
  const storedMiB = async () => Number(await site.on("gate", sumBytes("/srv/backups"))) / 2 ** 20;
  await site.on(
    "node2",
    "head -c 40M /dev/urandom >/srv/home/volumes/book/db-var-lib-mysql/data/film",
  );
  await data.must("backup", "--release", "book");
  const before = await storedMiB();

  await site.lab("fault", "crash", "node1");
  const undo = data.edit((document) => document.setIn(["hosts", "node1", "state"], "offline"));
  onTestFailed(async () => void (await site.lab("fault", "start", "node1")));
  await site.up();
  await expect
    .poll(() => data.kubectl("-n book get pods -o jsonpath={..spec.nodeName}"), patiently)
    .toMatch(/^node[23] node[23]$/);
  const expected = await data.rows("while node1 is offline");
  await data.must("backup", "--release", "book");
  expect((await storedMiB()) - before).toBeLessThan(20);
  expect(await site.on("node2", ownBorg("list --short"))).not.toContain("release@");

  undo();
  await site.lab("fault", "start", "node1");
  await site.up();

  // Borg's cache on node1 lacks what the stand-in has written.
  await data.rows("after its return");
  await data.must("restore", "--release", "book", "--yes");
  expect(await data.rows()).toEqual(expected);
  await data.must("backup", "--release", "book");
  expect((await storedMiB()) - before).toBeLessThan(30);
  await site.quiet(300);
});
