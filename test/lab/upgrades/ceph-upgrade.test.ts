/**
 * Ceph is upgraded by an edit of the inventory alone: the preview shows the steps, files are
 * written all the while, and the run that upgrades is killed half-way. It begins with the version
 * of Debian 13, since the lab builds Ceph from Debian's packages. Run this by itself, without a lab
 * or on one that is up on that version. The lab stays upgraded. It prints figures for
 * docs/developers/benchmarks.md.
 */
import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { printFigures } from "#bench/figures";
import { expectLockedCeph } from "../support/ceph-images";
import { nodes } from "../support/served";
import { eventually, LabSite } from "../support/site";
import { startWriting } from "../support/writing";

const inventory = "stacks/lab.yaml";
const before = readFileSync(inventory, "utf8");
let [old, today] = ["18.2.7", "20.2.4"];
const declare = (version: string) =>
  writeFileSync(inventory, before.replace(/(?<=^storage:\n {2}version: ).*/m, version));

let site: LabSite;
beforeAll(async () => {
  declare(old);
  site = await LabSite.raise("lab");
  old = inTwin(old);
});
afterAll(() => writeFileSync(inventory, before));

/**
 * Without the internet, the lab's overlay replaces the declared version by Debian's patch release.
 */
function inTwin(declared: string): string {
  const overlay = readFileSync(site.environment["CROFT_OVERLAY"]!, "utf8");
  return (parse(overlay) as { storage?: { version: string } }).storage?.version ?? declared;
}

async function running(): Promise<Record<string, number>> {
  const text = await site.on("node1", "cephadm shell -- ceph versions 2>/dev/null");
  const { overall } = JSON.parse(text) as { overall: Record<string, number> };
  return Object.fromEntries(
    Object.entries(overall).map(([name, count]) => [name.split(" ")[2] ?? "", count]),
  );
}

test("the daemons of a new cluster run the locked image, under its tag", () =>
  expectLockedCeph(site));

test("a cluster whose tag cephadm has replaced by a digest gets it back without a restart", async () => {
  const ceph = (command: string) =>
    site.on("node1", `cephadm shell -- ceph ${command} 2>/dev/null`);
  const daemons = "podman ps --quiet --filter 'name=^ceph-.*-(mon|mgr|osd|mds)-' | sort";
  const containers = () => Promise.all(nodes.map((node) => site.on(node, daemons)));
  const first = await containers();
  await ceph("config set mgr mgr/cephadm/use_repo_digest true");
  // cephadm converts the tag in its loop, which sleeps for ten minutes unless a refresh wakes it.
  const image = () => ceph("orch ps --refresh").then(() => ceph("config get mon container_image"));
  const converted = await eventually(
    "a digest",
    60,
    async () => /@sha256:/.exec(await image())?.[0],
  )
    // The tests that follow need the setting back in any case.
    .catch(() => undefined);
  const steps = await site.up();
  expect(converted).toBe("@sha256:");
  expect(steps.map(({ op, kind }) => `${op} ${kind}`)).toEqual([
    "update croft:storage:CephCluster",
  ]);
  await expectLockedCeph(site);
  expect(await containers()).toEqual(first);
});

test("an edited version is previewed as the upgrade of each part that has one", async () => {
  expect(await site.preview(), "the site must stand on the version before").toEqual([]);
  expect(Object.keys(await running())).toEqual([old]);
  declare(today);
  await site.lab("hosts");
  today = inTwin(today);
  const steps = await site.preview();
  expect(steps.map(({ op, kind, name }) => `${op} ${kind} ${name}`).sort()).toEqual([
    ...nodes.map((node) => `update croft:host:Artifact storage-${node}`),
    "update croft:storage:CephCluster storage",
    ...nodes.map((node) => `update croft:storage:CephImage storage-${node}`),
  ]);
});

test("Ceph goes on when the run that upgrades it is killed, and the next run follows it to its end", async () => {
  const writing = await startWriting(site, "node2", "upgrade");
  const begin = Date.now();
  const engine = spawn("pulumi", ["up", "--yes", "--skip-preview", "--non-interactive"], {
    env: site.environment,
    stdio: "ignore",
  });
  const ended = new Promise((resolve) => engine.once("exit", resolve));
  await eventually("half of the daemons on the new version", 1500, async () => {
    expect(engine.exitCode, "the run must last until then").toBeNull();
    // Each question starts a container, beside the upgrade that is measured. It may meet a monitor
    // that restarts.
    await sleep(10_000);
    const now = await running().catch(() => undefined);
    return now !== undefined && (now[today] ?? 0) >= (now[old] ?? 0) ? true : undefined;
  });
  expect(engine.exitCode).toBeNull();
  engine.kill("SIGKILL");
  await ended;
  await site.run("pulumi", ["cancel", "--yes"]);

  await site.up();
  const seconds = (Date.now() - begin) / 1000;
  const { files, longestSeconds } = await writing.stop();
  expect(Object.keys(await running())).toEqual([today]);
  expect(await site.preview()).toEqual([]);
  await expectLockedCeph(site);

  await writing.checkOn("node3");
  printFigures(`Ceph ${old} to ${today}, in seconds`, [
    ["both runs", seconds],
    [`the slowest of ${files} writes`, longestSeconds],
  ]);
}, 3_600_000);

test("the version before is refused", async () => {
  declare(old);
  await site.lab("hosts");
  const { code, stdout, stderr } = await site.run("pulumi", ["preview", "--non-interactive"]);
  expect(code).not.toBe(0);
  expect(stdout + stderr).toContain(
    `the daemons run Ceph ${today}, which cannot go back to ${old}`,
  );
});
