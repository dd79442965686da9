/**
 * `npx croft status` on the lab, with a mount that hangs, and with half of its hosts dead. Not
 * proved here: the lines of backups and alerts, which the lab's site does not have.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { LabSite } from "../support/site";
import { statusOf } from "../support/status";

const inventory = "stacks/lab.yaml";

let site: LabSite;
beforeAll(async () => {
  site = await LabSite.open();
});

async function awaitHealthy(seconds: number): Promise<void> {
  const troubles = async () => {
    const { layers, problems } = await statusOf(site);
    const unwell = ["mesh", "services", "cluster", "storage", "pages", "certificates"].filter(
      (name) => layers[name]?.state !== "ok",
    );
    return unwell.length === 0 ? [] : [...unwell, ...problems];
  };
  await expect.poll(troubles, { timeout: seconds * 1000, interval: 5000 }).toEqual([]);
}

test("a healthy site, in one round trip a host", async () => {
  await awaitHealthy(120);
  const folder = mkdtempSync(join(tmpdir(), "croft-status-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { hosts } = await statusOf(site, `CROFT_TRACE=${folder}/trace`);
  expect(readFileSync(`${folder}/trace`, "utf8").match(/"trip"/g)).toHaveLength(4);
  const columns = ["upSince", "load", "memory", "disks", "updates", "restart", "clock"];
  for (const host of hosts) expect(Object.keys(host)).toEqual(expect.arrayContaining(columns));
});

const signal = (name: string) =>
  site.on("node2", `systemctl kill -s ${name} 'croft-cephfs-*.service'`);

test("a mount that stalls for longer than one timeout is no alarm", async () => {
  await signal("STOP");
  const [{ problems }] = await Promise.all([
    statusOf(site),
    sleep(18_000).then(() => signal("CONT")),
  ]);
  expect(problems.filter((problem) => problem.includes("/srv/home"))).toEqual([]);
});

test("a mount that hangs hides nothing else of its host", async () => {
  await signal("STOP");
  try {
    const { problems, hosts } = await statusOf(site);
    expect(problems).toContain("storage: /srv/home does not answer on node2");
    expect(hosts[2], problems.join("\n")).toHaveProperty("disks.0.mountPoint", "/");
  } finally {
    await signal("CONT");
  }
});

test("without a quorum it names the dead host first, and not the one that is offline", async () => {
  const before = readFileSync(inventory, "utf8");
  try {
    await site.lab("fault", "crash", "node2", "node3");
    writeFileSync(inventory, before.replace("  node3:\n", "$&    state: offline\n"));
    // A monitor answers until its lease ends.
    await expect
      .poll(async () => (await statusOf(site)).problems.join("\n"), { timeout: 180_000 })
      .toMatch(/etcd is not healthy on node1[^]*Ceph does not answer/);
    const began = performance.now();
    const { problems, hosts, layers } = await statusOf(site);
    console.log(`status of half a site: ${Math.round(performance.now() - began)} ms`);
    expect(problems[0]).toMatch(/^node2: cannot be reached: connecting: /);
    expect(problems.filter((problem) => problem.startsWith("node3"))).toEqual([]);
    expect(hosts.map(({ state }) => state)).toEqual(["up", "up", "unreachable", "offline"]);
    expect(layers["mesh"]?.summary).toBe("wireguard, 2 of 4 hosts connected");
  } finally {
    writeFileSync(inventory, before);
    await site.lab("fault", "start", "node2", "node3");
  }
  await site.quiet(300);
  await awaitHealthy(240);
});
