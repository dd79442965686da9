/**
 * The pause of a backup, with the real Borg and the real freezer. containerd, systemd and the
 * cluster are simulated: test/lab/backups/paused-backups.test.ts has real databases.
 */
import { describe, expect, test } from "vitest";
import type { BackupMode } from "#components/data/backups/schema";
import { has } from "#test/support/prerequisites";
import { borgSite, lastCopy } from "./support/borg-site";
import { failing } from "./support/simulated-cluster";

async function pausedSite() {
  const all = await borgSite({}, () => ({ db: "paused", files: "paused" }));
  const pauses = () => all.host.text("pauses")?.match(/PAUSED/g)?.length ?? 0;
  return { ...all, pauses, task: () => all.host.text("task") };
}

describe.runIf(has("borg", "python"))("with Borg", { timeout: 240_000 }, () => {
  // Broken by: taking the copy from before the pause.
  test("the last pass runs in a pause, and no pod is replaced", async () => {
    const { host, on, sh, backUp, bringBack, stops, pauses, task } = await pausedSite();
    const states: unknown[] = [];
    on(lastCopy, () => {
      states.push(task());
      host.write("volumes/web/db/data/table", "the last row\n");
    });
    await backUp();
    expect([states, task(), pauses(), stops.count]).toEqual([["PAUSED\n"], "RUNNING\n", 1, 0]);
    await sh("echo later >volumes/web/db/data/table");
    await bringBack();
    expect(await sh("cat volumes/web/db/data/table")).toBe("the last row\n");
  });

  test("a pass counts only if the writer stayed paused; after two that do not, the release is stopped", async () => {
    const { host, on, sh, backUp, bringBack, stops, pauses, archives } = await pausedSite();
    on(lastCopy, () => host.write("task", "RUNNING\n"));
    await backUp();
    expect([pauses(), stops.count, await archives()]).toEqual([2, 1, "release@page\n"]);
    await bringBack();
    expect(await sh("cat volumes/web/db/data/table")).toBe("row\nclosed\n");
  });

  test("the node resumes before a liveness probe would fail, while the copy hangs", async () => {
    const { cluster, on, backUp, stops, pauses, task } = await pausedSite();
    cluster.livenessProbe = { exec: {}, failureThreshold: 2, periodSeconds: 8 };
    let hasHung = false;
    on(lastCopy, async () => {
      if (hasHung) return;
      hasHung = true;
      await expect.poll(task, { timeout: 60_000 }).toBe("RUNNING\n");
    });
    await backUp();
    expect([pauses(), stops.count > 1]).toEqual([2, false]);
  });

  test("a pod whose probe allows no pause is stopped", async () => {
    const { cluster, backUp, stops, pauses } = await pausedSite();
    cluster.livenessProbe = { exec: {}, failureThreshold: 1 };
    await backUp();
    expect([pauses(), stops.count]).toEqual([0, 1]);
  });

  test("a pod with data outside its volumes is not stopped even then", async () => {
    const { cluster, sh, backUp, stops } = await pausedSite();
    cluster.livenessProbe = { exec: {}, failureThreshold: 1 };
    await sh("printf 'web\\tdb-1\\tdb\\t\\t42\\t/var/lib/db\\n' >inspected");
    await expect(backUp()).rejects.toThrow(/not clean: it could not be paused; .* 42 MiB/);
    expect(stops.count).toBe(0);
  });

  test("a backup server that dies is named, and nothing is stopped for it", async () => {
    const { on, backUp, stops, task } = await pausedSite();
    on(lastCopy, () => failing("Connection closed by remote host. Is borg working?", 2));
    await expect(backUp()).rejects.toThrow("the connection to the backup server node1 has failed");
    expect([task(), stops.count]).toEqual(["RUNNING\n", 0]);
  });

  async function sharedSite(mode: BackupMode) {
    const all = await borgSite({}, (root) => ({ [`${root}/films`]: mode }));
    await all.sh("mkdir films; echo row >films/index.db");
    all.cluster.sharedPath = `${all.site.root}/films`;
    const states: unknown[] = [];
    all.on(/^borg create.*::release@page_path/s, () => {
      states.push([all.cluster.replicas, all.host.text("task")]);
    });
    return { ...all, states };
  }

  // Broken by: stopping the release alone.
  test("a stop pauses the other writers of a path, at night and before an upgrade", async () => {
    const night = await sharedSite("stopped");
    await night.backUp();
    const upgrade = await sharedSite("paused");
    await upgrade.site.upgrade({ db: "x.invalid/db:2" });
    for (const { states, host } of [night, upgrade])
      expect([states, host.text("task")]).toEqual([[[0, "PAUSED\n"]], "RUNNING\n"]);
  });

  test("another writer that cannot be paused makes a backup unclean and stops an upgrade, unless the path is `live`", async () => {
    const livenessProbe = { exec: {}, failureThreshold: 1 };
    const reason = /other writers of its `path` could not be paused: .* make it `live` in backups/;
    const { site, cluster, backUp } = await sharedSite("paused");
    cluster.livenessProbe = livenessProbe;
    await expect(backUp()).rejects.toThrow(reason);
    await expect(site.upgrade({ db: "x.invalid/db:2" })).rejects.toThrow(reason);
    expect([cluster.images.db, cluster.state]).toEqual(["x.invalid/db:1", "2"]);

    const live = await sharedSite("live");
    live.cluster.livenessProbe = livenessProbe;
    await live.site.upgrade({ db: "x.invalid/db:2" });
    expect(live.cluster.images.db).toBe("x.invalid/db:2");
  });

  test("a path that is a single file is backed up, and restored when it is named", async () => {
    const { site, sh, backUp } = await borgSite({}, (root) => ({ [`${root}/films`]: "paused" }));
    await sh("echo first >films; echo other >neighbour");
    await backUp();
    await sh("echo second | tee films >neighbour");
    await site.restore(site.actor("restore"), { path: `${site.root}/films` });
    expect(await sh("cat films neighbour")).toBe("first\nsecond\n");
  });
});
