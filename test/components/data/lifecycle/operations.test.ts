/**
 * Where the operations on a release meet, with the real Borg. The cluster, Helm and systemd are
 * simulated; test/lab/backups/operation-pairs.test.ts has the real ones.
 */
import { describe, expect, test, vi } from "vitest";
import { restart } from "#commands/restart/command";
import { has } from "#test/support/prerequisites";
import { borgSite, lastCopy } from "./support/borg-site";
import { SimulatedBorg } from "./support/simulated-borg";
import { failing } from "./support/simulated-cluster";
import { frozen } from "./support/simulated-host";

const locked = failing("Failed to create/acquire the lock /node1/lock.exclusive (timeout).", 2);
const [second, third] = [{ db: "x.invalid/db:2" }, { db: "x.invalid/db:3" }];

describe.runIf(has("borg", "python"))("operations on one release", { timeout: 240_000 }, () => {
  test("the second waits, and says for whom", async () => {
    const { site, cluster, on, sh } = await borgSite();
    const waiter = site.actor("restore");
    let restoring: Promise<boolean> | undefined;
    on(lastCopy, async () => {
      restoring = site.restore(waiter);
      await vi.waitUntil(() => waiter.lines.length > 0, 60_000);
    });
    await site.backUp();
    expect(await restoring).toBe(true);
    expect(waiter.lines[0]).toMatch(
      /^Waiting for another operation on page: backup, started on \S+\.$/,
    );
    expect([await sh("cat volumes/web/db/data/table"), cluster.lease]).toEqual([
      "row\nclosed\n",
      undefined,
    ]);
  });

  // Broken by: waiting for the timeout, which the test would not outlast.
  test("a restart names a crash at once", async () => {
    const { cluster, context, lines } = await borgSite();
    cluster.onStart = () => (cluster.isReady = () => false);
    expect(await restart({ stack: "home", release: "page" }, context)).toBe(false);
    expect(lines.at(-1)).toBe("page has restarted, but page does not start: db exited with 1.");
  });

  test("one that has lost its Lease stops nothing, and publishes no backup", async () => {
    const { site, cluster, on, stops, archives } = await borgSite();
    await site.backUp();
    const lose = () => void (cluster.lease = undefined);
    on(/^borg extract/, lose);
    await expect(site.restore()).rejects.toThrow("has lost the Lease of page");
    expect(stops.count).toBe(1);
    on(lastCopy, lose);
    await expect(site.backUp()).rejects.toThrow("has lost the Lease of page");
    await site.resume();
    expect([cluster.state, (await archives()).match(/release@page/g)]).toEqual([
      "2",
      ["release@page"],
    ]);
  });

  test("after a failed pull, the old version has never stopped", async () => {
    const { site, cluster, on, stops } = await borgSite();
    on(/^crictl.*db:2/, () => failing('time="now" level=fatal msg="pulling image: not found"'));
    await expect(site.upgrade(second)).rejects.toThrow(
      "page was not upgraded and keeps its present version, because x.invalid/db:2 cannot be pulled on node1: pulling image: not found",
    );
    expect([stops.count, cluster.record, cluster.lease]).toEqual([0, undefined, undefined]);
  });

  test("a move refuses a pending upgrade before it stops anything", async () => {
    const { site, cluster, stops } = await borgSite();
    await expect(
      site.move({ images: { ...cluster.images, ...second }, isLocal: true }),
    ).rejects.toThrow(
      "Nothing was changed, since the inventory also upgrades page: the image or build of db differs",
    );
    expect([stops.count, cluster.lease]).toEqual([0, undefined]);
  });

  // Broken by: judging by the images of the main containers whether the new version has run.
  test("a migration that fails twice leaves the backup of the first attempt for the rollback", async () => {
    const { site, cluster, host, sh } = await borgSite();
    const before = cluster.images;
    cluster.isReady = () => cluster.images.migrate === before.migrate;
    cluster.onStart = () =>
      cluster.isReady() || host.write("volumes/web/db/data/converted", "half");
    for (let attempt = 0; attempt < 2; attempt++)
      await expect(site.upgrade({ migrate: "x.invalid/migrate:2" })).rejects.toThrow(
        "Helm has timed out",
      );
    expect(await site.rollBack()).toBe(true);
    expect([cluster.images, await sh("ls volumes/web/db/data")]).toEqual([before, "table\n"]);
  });

  test("after an upgrade whose backup has failed, a rollback does not undo the upgrade before", async () => {
    const { site, cluster, on } = await borgSite();
    await site.upgrade(second);
    on(lastCopy, () => failing("No space left on device", 2));
    await expect(site.upgrade(third)).rejects.toThrow("No space left on device");
    await expect(site.rollBack()).rejects.toThrow("the last upgrade of page has made no backup");
    expect([cluster.state, cluster.images.db]).toEqual(["2", second.db]);
  });

  test("only a rollback starts what an interrupted one has half restored", async () => {
    const { site, cluster, on } = await borgSite();
    await site.upgrade(second);
    on(/^mv -T .*files\/restoring/, () => failing("Input/output error", 1));
    await expect(site.rollBack()).rejects.toThrow("Input/output error");
    on(/^/);
    await expect(site.upgrade({})).rejects.toThrow("an interrupted rollback has left page stopped");
    await expect(site.restore()).rejects.toThrow(
      "finish it first with `npx croft rollback page --stack home`",
    );
    await site.rollBack();
    expect([cluster.state, cluster.images.db, cluster.record]).toEqual([
      "2",
      "x.invalid/db:1",
      undefined,
    ]);
  });

  describe("after a restore that is killed between two volumes", () => {
    const refusal =
      /^db, files of page may be half written, since `npx croft restore --release page --at "(.*)" --stack home` has not finished\..* run `sudo (rm \S+)` on node1$/;

    async function killedRestore() {
      const { site, cluster, on, sh } = await borgSite();
      await site.backUp();
      await sh("for volume in db files; do echo later >volumes/web/$volume/data/later; done");
      on(/^mv -T .*files\/restoring/, ({ actor }) => site.kill(actor));
      await expect(site.restore()).rejects.toThrow("killed");
      on(/^/);
      const message = await site.upgrade({}).catch((error: Error) => error.message);
      const [, at, removal] = refusal.exec(String(message))!;
      return { site, cluster, sh, at, removal: removal! };
    }

    test("nothing starts the release until all of it is restored", async () => {
      const { site, cluster, sh, at } = await killedRestore();
      await expect(site.upgrade(second)).rejects.toThrow(refusal);
      await expect(site.restore(undefined, { path: "db" })).rejects.toThrow(refusal);
      expect(cluster.state).toBe("0 2 command");
      expect(await site.restore(undefined, { at })).toBe(true);
      await site.upgrade(second);
      expect([cluster.state, await sh("find volumes/web/*/data -name later")]).toEqual(["2", ""]);
    });

    test("a host that does not answer is not taken for one without a note", async () => {
      const { site, cluster } = await killedRestore();
      const actor = site.actor("upgrade");
      const probe = actor.probe.bind(actor);
      actor.probe = (access, script) =>
        script.text.includes("read_note")
          ? Promise.reject(new Error("node1 does not answer"))
          : probe(access, script);
      await expect(site.upgrade({}, actor)).rejects.toThrow("node1 does not answer");
      expect(cluster.replicas).toBe(0);
    });

    test("its owner may keep the data as they are", async () => {
      const { site, cluster, sh, removal } = await killedRestore();
      await sh(removal);
      await site.upgrade({});
      expect(cluster.replicas).toBe(2);
    });
  });

  test("a release whose claim was deleted is not stopped", async () => {
    const { site, cluster, stops, list } = await borgSite();
    const message = /PersistentVolumeClaim db was deleted.*Run `npx croft up`/;
    cluster.deleted = { db: "terminating" };
    await expect(site.backUp()).rejects.toThrow(message);
    await expect(site.restore()).rejects.toThrow(message);
    cluster.deleted = { db: "gone" };
    await expect(site.backUp()).rejects.toThrow(message);
    expect([stops.count, await list()]).toEqual([0, expect.stringContaining("page: 1 backup")]);
  });

  test("a restore needs no lock of the host once it has stopped the release", async () => {
    const { site, on, host } = await borgSite();
    await site.backUp();
    on(/^kubectl patch.*"replicas": 0/, async () => {
      site
        .actor("other")
        .sh("flock backups/releases.lock sh -c ': >locked; sleep 300'")
        .catch(() => undefined);
      await vi.waitUntil(() => host.text("locked") === "", 60_000);
    });
    expect([await site.restore(), host.text("locked")]).toEqual([true, ""]);
  });

  test("a backup waits for Borg's lock only while the release runs", async () => {
    const { site, cluster, on, stops, archives } = await borgSite();
    const waits = new Set<string>();
    on(/^borg \w+ --lock-wait/, ({ line }) => {
      waits.add(`${line[3]} s with ${cluster.replicas} replicas`);
      return cluster.replicas === 0 && stops.count === 1 ? locked : undefined;
    });
    await site.upgrade(second);
    expect([...waits]).toEqual(["540 s with 2 replicas", "1 s with 0 replicas"]);
    expect([stops.count, await archives()]).toEqual([2, "release@page@upgrade\n"]);
  });

  test("the repository of a former host is searched, and an unreadable one is an error until it is skipped", async () => {
    const { site, on, sh } = await borgSite();
    const table = () => sh("cat volumes/web/db/data/table");
    await site.backUp();
    await sh(`borg init --encryption none former; cd volumes/web; echo newest >db/data/table
      borg create ../../former::release@page@${new Date().toISOString()} db/data files/data; echo later >db/data/table`);
    await site.restore();
    expect(await table()).toBe("newest\n");
    on(/^borg list.*former/, () => locked);
    for (const attempt of [() => site.restore(), () => site.rollBack()])
      await expect(attempt()).rejects.toThrow(
        /^The repository of former cannot be read: .*lock.*--skip-repository former$/s,
      );
    await expect(site.restore(undefined, { skipRepositories: ["formr"] })).rejects.toThrow(
      "did you mean former?",
    );
    await site.restore(undefined, { skipRepositories: ["former"] });
    expect(await table()).toBe("row\nclosed\n");
  });

  test("a backup that stalls names the file, starts the release, frees the Lease and raises the alert", async () => {
    const { site, cluster, host, on, list } = await borgSite();
    const actor = Object.assign(site.actor("backup"), { isImpatient: true });
    // The real one might need more than the three seconds to start.
    const quick = new SimulatedBorg();
    on(/^borg/, ({ line, folder }) =>
      lastCopy.test(line.join(" "))
        ? `exec 3<db/data/table; ${frozen}`
        : quick.run(
            line.slice(1).filter((event) => event !== "files/data"),
            folder,
          ),
    );
    await expect(site.backUp(actor)).rejects.toThrow(
      `\`borg create\` has made no progress for 3 s at ${site.root}/volumes/web/db/data/table`,
    );
    on(/^/);
    expect([cluster.state, cluster.lease, await list()]).toEqual([
      "2",
      undefined,
      expect.stringContaining("page: no backup yet"),
    ]);
    const metric = () => host.text("metrics/croft-stalled-page.prom");
    expect(metric()).toMatch(
      /\ncroft_operation_stalled_seconds{release="page",operation="backup"} \d+\n$/,
    );
    await site.backUp();
    expect(metric()).toBeUndefined();

    on(/^borg extract/, () => frozen);
    await expect(site.restore(actor)).rejects.toThrow("unpacking the backup has made no progress");
    expect([cluster.state, cluster.lease, metric()]).toEqual([
      "2",
      undefined,
      expect.stringContaining('"restore"'),
    ]);
  });
});
