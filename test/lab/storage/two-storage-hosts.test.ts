/**
 * Two storage hosts and a rented server: a site with one monitor gets three, and then each host
 * loses its power in turn while files are written. The test creates this twin, and removes it. It
 * prints figures for docs/developers/benchmarks.md, so run it without a lab.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { type Figure, printFigures } from "#bench/figures";
import { addressesIn } from "../support/own-site";
import { LabSite } from "../support/site";
import { startWriting } from "../support/writing";

const stack = "pair";
const at = (n: number) => addressesIn(stack, n);
const tower = (name: string, n: number) => ({
  class: "tower",
  ...at(n),
  disks: [`/dev/disk/by-id/croft-${name}-disk0`],
});
const declare = (more: object = {}) =>
  LabSite.declare(
    stack,
    stringify({
      site: stack,
      defaults: 2027,
      classes: {
        tower: { architecture: "amd64", roles: ["storage"] },
        vps: { architecture: "amd64", roles: [], facing: "internet" },
      },
      hosts: { a8: tower("a8", 11), i7: tower("i7", 12), edge: { class: "vps", ...at(10) } },
      mesh: { kind: "wireguard", network: "10.66.0.0/24" },
      storage: { version: "20.2.4", replicas: 2, filesystem: { mountPoint: "/srv/home" }, ...more },
    }),
  );

const long = { timeout: 1_800_000 };
const patiently = { timeout: 300_000, interval: 3000 };

let site: LabSite;
beforeAll(async () => {
  declare({ tiebreaker: false });
  site = await LabSite.raise(stack);
});
afterAll(() => LabSite.remove(stack));

const ceph = async (host: string, command: string) =>
  JSON.parse(
    await site.on(host, `cephadm shell -- ceph ${command} -f json 2>/dev/null`),
  ) as unknown;

async function monitors(host: string) {
  const monStat = (await ceph(host, "mon stat")) as { leader: string; quorum: { name: string }[] };
  return { leader: monStat.leader, quorum: monStat.quorum.map(({ name }) => name).sort() };
}

test(
  "a site with one monitor is shown two more, and gets them while files are written",
  long,
  async () => {
    expect((await monitors("a8")).quorum).toEqual(["a8"]);
    await site.lab("fault", "slow", "12", "edge");
    const writing = await startWriting(site, "i7", "joining");
    declare();
    const shown = await site.preview();
    const rows = (steps: typeof shown) =>
      steps.map(({ op, kind, name }) => `${op} ${kind} ${name}`).sort();
    expect(rows(shown)).toContain("create croft:storage:CephHost storage-edge");
    expect(rows(shown)).toContain("update croft:storage:CephService storage-mon");
    expect(rows(await site.up())).toEqual(rows(shown));
    await writing.stop();
    await writing.checkOn("a8");
    expect((await monitors("a8")).quorum).toEqual(["a8", "edge", "i7"]);
    expect(await ceph("a8", "mon dump")).toMatchObject({
      election_strategy: 2,
      disallowed_leaders: "edge",
    });
    expect(await site.preview()).toEqual([]);
  },
);

/**
 * The ids of the clients that have the filesystem mounted. One that is evicted comes back with
 * another.
 */
async function sessions(): Promise<number[]> {
  const listed = (await ceph("a8", "tell mds.home:0 session ls")) as { id: number }[];
  return listed.map(({ id }) => id).sort();
}

// Broken by: timeouts so short that they evict a busy Raspberry Pi, which loses what it has not
// written yet.
test("a slow host keeps its mount, also while the metadata server changes", long, async () => {
  const before = await sessions();
  expect(before).toHaveLength(2);
  const writing = await startWriting(site, "i7", "slow");
  const continues = async () => {
    const count = await writing.count();
    await expect.poll(writing.count, patiently).toBeGreaterThan(count + 3);
  };
  const signal = (name: string) => `kill -${name} $(cat /run/ceph-fuse.pid)`;
  await site.on("i7", "pidof ceph-fuse >/run/ceph-fuse.pid");
  await site.on("i7", `${signal("STOP")}; sleep 40; ${signal("CONT")}`);
  await continues();

  await site.lab("fault", "slow", "100", "i7");
  await site.on("a8", "cephadm shell -- ceph mds fail home:0");
  await site.on("i7", `${signal("STOP")}; sleep 10; ${signal("CONT")}`);
  await continues();
  await site.lab("fault", "slow", "0", "i7");
  await writing.stop();
  await writing.checkOn("a8");
  expect(await sessions()).toEqual(before);
});

test(
  "files are written without any one of the three, and the server never leads",
  long,
  async () => {
    const rows: Figure[] = [];
    for (const [gone, writer, reader] of [
      ["a8", "i7", "a8"],
      ["i7", "a8", "i7"],
      ["edge", "a8", "i7"],
    ] as const) {
      const writing = await startWriting(site, writer, gone);
      await sleep(5000);
      await site.lab("fault", "crash", gone);
      const before = await writing.count();
      // Enough to outlast the election.
      await expect.poll(writing.count, patiently).toBeGreaterThan(before + 60);
      const { leader, quorum } = await monitors(writer);
      expect(quorum).toEqual(["a8", "edge", "i7"].filter((name) => name !== gone));
      expect(leader).not.toBe("edge");

      await site.lab("fault", "start", gone);
      const faults = async () => {
        const { checks } = (await ceph(writer, "health")) as { checks: object };
        return Object.keys(checks).filter((code) => /^(MON_DOWN|OSD_|PG_|MDS_|FS_)/.test(code));
      };
      await expect.poll(faults, patiently).toEqual([]);
      const { files, longestSeconds } = await writing.stop();
      await site.quiet(240);
      await writing.checkOn(reader);
      rows.push([`without ${gone}, in ${files} writes`, longestSeconds]);
    }
    printFigures("Seconds for which the CephFS was blocked", rows);
  },
);

test(
  "`tiebreaker: false` leaves one monitor, and nothing of Ceph on the server",
  long,
  async () => {
    declare({ tiebreaker: false });
    await site.up();
    expect((await monitors("a8")).quorum).toEqual(["a8"]);
    expect(await site.on("edge", "ls -d /var/lib/ceph/*/mon.* 2>/dev/null || true")).toBe("");
    await site.quiet(120);
  },
);
