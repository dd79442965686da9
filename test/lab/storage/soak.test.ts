/**
 * Two applications write numbered rows to their databases, one on CephFS and one on a local volume,
 * while one disruption follows another. The lab is declared to survive the loss of one node, so
 * each waits until the site has recovered from the one before. Each kind of disruption happens
 * once. CROFT_TEST_SEED=NUMBER chooses another schedule, and CROFT_SOAK_MINUTES=60 goes on for an
 * hour. Not proved here: that rows have reached a local disk, since a crashed container keeps the
 * kernel's page cache.
 */
import { afterAll, beforeAll, expect, onTestFailed, test } from "vitest";
import { seedOr } from "../../support/seed";
import { book, DataSite } from "../support/data-site";
import { expectOneWriter, witness } from "../support/failover";
import { eventually } from "../support/site";
import { disrupt } from "../support/soak/disrupt";
import { disruptions, scheduleOf } from "../support/soak/schedule";
import { RowWriter } from "../support/soak/writer";
import { statusOf } from "../support/status";

const seed = seedOr(1);
const minutes = Number(process.env["CROFT_SOAK_MINUTES"] ?? 0);
const nodes = ["node1", "node2", "node3"];
const releases = ["book", "diary"];
const recovery = { timeout: 900_000, interval: 5000 };

const volumes = { "/var/lib/mysql": { size: "1Gi", local: true } };
const diary = {
  ...book,
  page: { ...book.page, name: "diary" },
  programs: { ...book.programs, db: { ...book.programs.db, host: "node2", volumes } },
};

let data: DataSite;
let writers: RowWriter[] = [];
beforeAll(async () => {
  data = await DataSite.raise((document) => {
    document.setIn(["releases", "diary"], document.createNode(diary));
    document.setIn(["releases", "book", "programs", "witness"], witness);
    document.setIn(["backups", "releases", "diary"], {});
  });
  // A drill needs a backup, and `status` asks for one of each host.
  for (const release of releases) await data.must("backup", "--release", release);
  for (const host of ["gate", ...nodes]) await data.site.on(host, "systemctl start croft-backup");
});
afterAll(async () => {
  await Promise.all(writers.map((writer) => writer.stop()));
  await data.close(...releases);
  await data.site.on("node2", "rm -rf /srv/croft-local/diary");
});

/** Both applications write again, and have all their rows. */
async function expectRows(): Promise<void> {
  for (const writer of writers) {
    const count = writer.acknowledged.length;
    await expect.poll(() => writer.acknowledged.length, recovery).toBeGreaterThan(count + 3);
    const lost = await eventually(writer.release, 300, () => writer.lostRows());
    expect(lost, `rows that ${writer.release} has lost`).toEqual([]);
  }
}

/** The next failure would otherwise be a second one. */
async function expectRedundancy(): Promise<void> {
  const layers = async () => {
    const { layers, problems } = await statusOf(data.site);
    const isWell = ["mesh", "cluster", "storage"].every((name) => layers[name]!.state === "ok");
    return isWell || problems.join("\n");
  };
  await expect.poll(layers, recovery).toBe(true);
}

test("no acknowledged row is lost", { timeout: (minutes + 90) * 60_000 }, async () => {
  const repeat = `CROFT_TEST_SEED=${seed} repeats this schedule.`;
  console.log(repeat);
  onTestFailed(() => console.error(repeat));
  writers = releases.map((release) => new RowWriter(data.site, release));
  await expectRows();

  const end = Date.now() + minutes * 60_000;
  // However slow the machine is, each kind of disruption happens at least once.
  const missing = new Set(disruptions);
  for (const event of scheduleOf(seed, nodes, releases)) {
    if (Date.now() > end && missing.size === 0) break;
    console.log(new Date().toISOString(), JSON.stringify(event));
    await disrupt[event.disruption](data, event);
    missing.delete(event.disruption);
    await expectRedundancy();
    await expectRows();
    await expectOneWriter(data);
  }

  for (const { release, acknowledged, longestGapSeconds } of writers)
    console.log(`${release}: ${acknowledged.length} rows, longest gap ${longestGapSeconds} s`);
  await data.must("backup", "state");
  await expect.poll(async () => (await statusOf(data.site)).problems, recovery).toEqual([]);
  expect(await data.site.preview()).toEqual([]);
});
