/**
 * Libraries and the volumes of other nodes, with the real Borg.
 * test/lab/backups/large-volumes.test.ts has the real cluster.
 */
import { describe, expect, test, vi } from "vitest";
import { has } from "#test/support/prerequisites";
import { borgSite, lastCopy } from "./support/borg-site";
import { failing } from "./support/simulated-cluster";

const second = { db: "x.invalid/db:2" };
const librarySite = () => borgSite({}, () => ({ files: "live" }));

/** From now on, notes "create db/data, stopped" for each call of Borg. */
function borgCalls({ on, cluster }: Awaited<ReturnType<typeof borgSite>>): string[] {
  const calls: string[] = [];
  on(/^borg/, ({ line }) => {
    const paths = line.filter((event) => /^\w+\/data$/.test(event));
    calls.push(`${[line[1], ...paths].join(" ")}, ${cluster.replicas ? "running" : "stopped"}`);
  });
  return calls;
}

describe.runIf(has("borg", "python"))("a backup of large volumes", { timeout: 240_000 }, () => {
  test("reads a library once, after the restart, and an upgrade's stop has nothing but the copies", async () => {
    const all = await librarySite();
    await all.backUp();
    expect(all.lines).toContainEqual(
      expect.stringMatching(/^ {2}files: 1 file, [\d.]+ KiB, [\d.]+ KiB\/s$/),
    );
    expect(all.host.text("backups/downtime/page")).toMatch(/^\d+\n$/);
    const nightly = borgCalls(all);
    await all.backUp();
    expect(nightly.filter((event) => /create|stopped/.test(event))).toEqual([
      "create db/data, running",
      "create db/data, stopped",
      "create files/data, running",
    ]);
    const upgrade = borgCalls(all);
    await all.site.upgrade(second);
    expect(upgrade.filter((event) => event.endsWith("stopped"))).toEqual([
      "create files/data, stopped",
      "create db/data, stopped",
    ]);
  });

  test("stops nothing if no volume needs it, except for an upgrade, and leaves out a cache", async () => {
    const { site, stops, backUp, bringBack, lines } = await borgSite({}, () => ({
      db: "none",
      files: "live",
    }));
    await backUp();
    expect([stops.count, lines.at(-1)]).toEqual([0, "page is backed up, without a stop."]);
    await bringBack(false);
    expect(lines).toContain("  db is not in the backup, and stays as it is.");
    const states: string[] = [];
    site.intercept = ({ line }) =>
      void (line[1] === "helm-record" && states.push(site.cluster.state));
    await site.upgrade(second);
    expect(states).toEqual(["0 2 upgrade"]);
  });

  test.each([
    ["db", "db has the database at /var/lib/mysql"],
    ["fils", "fils is none of its volumes; write one of db, files"],
  ])("with `%s: live` for a chart is consistent, and names the mistake", async (name, message) => {
    const modes = { db: "paused", [name]: "live" } as const;
    const { host, backUp, archives } = await borgSite({}, () => modes);
    await expect(backUp()).rejects.toThrow(message);
    expect([host.text("pauses"), await archives()]).toEqual(["PAUSED\n", "release@page\n"]);
  });

  test("passes over a file that has vanished, and is not clean with one that cannot be read", async () => {
    const { on, backUp } = await librarySite();
    const warn = (message: string) =>
      on(
        /^borg create.*page_files.* files\/data$/s,
        () =>
          `PATH='${process.env["PATH"]}' borg "$@"; ${failing(JSON.stringify({ levelname: "WARNING", message }))}`,
      );
    warn("files/data/a: stat: [Errno 2] No such file or directory: 'a'");
    await backUp();
    warn("files/data/b: read: [Errno 5] Input/output error");
    await expect(backUp()).rejects.toThrow("not clean: a file could not be read: files/data/b");
  });

  test("counts only with its library, whose archives go with their own backup alone", async () => {
    const { site, on, sh, backUp, list, archives } = await librarySite();
    on(/^borg rename/, ({ actor }) => site.kill(actor));
    await expect(site.backUp()).rejects.toThrow("killed");
    expect(await list()).toContain("page: no backup yet");
    on(/^/);
    await sh("borg create node1::release@page_other@2020Z@0123abcd inspected");
    await backUp();
    expect(await archives()).toBe("release@page_other\nrelease@page\nrelease@page_files\n");
    await sh("borg delete -a 'release@page_files@*' node1");
    await expect(site.restore()).rejects.toThrow(/page_files.* does not exist/);
  });

  test("before an upgrade is withdrawn if a pod has run beside it", async () => {
    const { site, cluster, on, list } = await librarySite();
    on(/^borg create.*@upgrade/s, () => cluster.scale(2));
    await expect(site.upgrade(second)).rejects.toThrow("a pod has started");
    expect(await list()).toContain("page: no backup yet");
  });

  test("starts again after a reboot, and stores nothing twice", async () => {
    const { site, host, on, sh, list } = await librarySite();
    await sh("head -c 8M /dev/urandom >volumes/web/files/data/film");
    on(/^borg create.*db\/data/s, ({ actor }) => site.kill(actor));
    await expect(site.backUp()).rejects.toThrow("killed");
    on(/^/);
    host.write("backups/unfinished/page", "an earlier boot");
    site
      .actor("boot")
      .sh("sh croft/backup-releases.sh --resume; sleep 200")
      .catch(() => undefined);
    await vi.waitUntil(() => host.text("backups/downtime/page"), 120_000);
    expect(await list()).toContain("page: 1 backup");
    expect(parseInt(await sh("du -sm node1"))).toBeLessThan(12);
  });

  test("by a stand-in goes into the repository that has the data, if it can open it", async () => {
    const { site, sh, backUp, archives, lines } = await librarySite();
    await sh(
      `sed -i 's,"borrowed_repository": ","borrowed_repository": "${site.root}/node0,' croft/backup-releases.json`,
    );
    await backUp();
    expect(lines.at(-1)).toContain("node1 makes a full copy in its own repository");
    const own = await archives();
    await sh("borg init --encryption none node0");
    await backUp();
    expect([await archives(), await archives("node0")]).toEqual([
      own,
      "release@page\nrelease@page_files\n",
    ]);
  });

  /** With a third volume, on the disk of the host that leads the backups or of another node. */
  async function withLocalVolume(node: string) {
    const all = await borgSite();
    const folder = `${node === "node1" ? "croft-local" : node}/web/far/data`;
    await all.sh(`borg init --encryption none node2; mkdir -p node2/backups croft-local/web ${folder}
      echo "$PWD/node2" >node2/backups/repository; echo old >${folder}/table; sleep 0.1; : >${folder}/newer`);
    all.cluster.volumes["far"] = node;
    return { ...all, folder };
  }

  test.each(["node1", "node2"])(
    "has a local volume of %s in that node's repository, as it was at the stop",
    async (node) => {
      const { site, sh, on, backUp, archives, folder } = await withLocalVolume(node);
      const write = `f=${folder}/table; touch -r $f time; echo new >$f; touch -r time $f`;
      on(/^kubectl patch.*"replicas": 0/, async () => void (await sh(write)));
      await backUp();
      expect(await archives("node2")).toBe(node === "node2" ? "release@page_far\n" : "");
      await site.restore(undefined, { path: "far", to: `${site.root}/out` });
      expect(await sh("ls -A croft-local; cat out/far/table")).toBe("web\nnew\n");
    },
  );

  test("fails before the stop if a node lacks its volume, and starts the release if the node is lost", async () => {
    const { site, cluster, stops, on, sh, backUp, folder } = await withLocalVolume("node2");
    await sh(`mv ${folder} away`);
    await expect(backUp()).rejects.toThrow(/node2 has no folder .*far\/data/);
    expect(stops.count).toBe(0);
    await sh(`mv away ${folder}`);
    on(/^borg create.*page_far@\S+ far/s, () => "kill $PPID");
    await expect(backUp()).rejects.toThrow("on node2, the connection has ended");
    expect(cluster.state).toBe("2");
    on(lastCopy);
    await backUp();
    await sh("borg delete -a 'release@*' node2");
    await expect(site.restore(undefined, { path: "far" })).rejects.toThrow(
      "in the repository of node2, which lacks release@page_far@",
    );
  });
});
