/**
 * A release's backup and restore, with the real Borg; skipped without it. The cluster and systemd
 * are simulated: what the real ones do is shown in test/lab/backups/release-backups.test.ts.
 */
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { acceptSizes } from "#commands/backup/sizes";
import { versionLines } from "#components/data/backups/live/archive-comment";
import { borgEnvironment } from "#components/data/backups/live/borg";
import { releaseSettingsPath } from "#components/data/backups/live/places";
import { inspectArchive } from "#components/data/recovery/archives";
import { releaseArchives } from "#components/data/recovery/repositories";
import { runStep } from "#components/data/lifecycle/steps";
import { access } from "#test/provider/support/world";
import { has } from "#test/support/prerequisites";
import { borgSite, lastCopy } from "./support/borg-site";
import { failing, printing } from "./support/simulated-cluster";

const second = { db: "x.invalid/db:2" };

describe.runIf(has("borg", "python"))("with Borg", { timeout: 240_000 }, () => {
  // Broken by: the copy of the running release; unpacking over the present files.
  test("a release comes back as it was when it had stopped, and its later data are kept", async () => {
    const { host, cluster, sh, night, bringBack, list } = await borgSite({
      db: `WORD='a "dump"'\necho "$WORD" >dump`,
    });
    await sh("cd volumes/web/db; chmod 0751 data; ln -s table data/link; ln data/table data/hard");
    await night();
    expect([cluster.state, host.text("backups/done")]).toEqual(["2", ""]);
    expect(await list()).toMatch(/^node1: no backup yet\nrelease page: 1 backup, /);
    const state = "find volumes/web/*/data -printf '%p %y %m %U %n %T@\\n' | sort";
    const was = await sh(state);
    await sh("cd volumes/web; echo later >db/data/journal; rm -r db/data/table files/data");
    expect(await bringBack(false)).toBe(false);
    expect(await sh("ls volumes/web/db")).toBe("data\n");
    expect(await bringBack()).toBe(true);
    expect(await sh(state)).toBe(was);
    expect(await sh("cd volumes/web/db; cat data/table data/dump before-restore-*/journal")).toBe(
      'row\nclosed\na "dump"\nlater\n',
    );
    expect(cluster.state).toBe("2");
  });

  test("a dump that fails in a pipe fails the night, which still has the files", async () => {
    const { host, cluster, night, list } = await borgSite({
      db: "(echo 'Access denied (root)' >&2; exit 2) | gzip >dump.gz; true",
    });
    await expect(night()).rejects.toThrow(
      "error: release page: its volumes are backed up, but `before` has failed in db: Access denied (root).\n",
    );
    expect([cluster.state, host.text("backups/done")]).toEqual(["2", undefined]);
    expect(await list()).toContain("release page: 1 backup");
  });

  test("the error of a dump has no secret", async () => {
    const { cluster, night } = await borgSite({
      db: "echo 'no sql://me:se%40same@db with tulip7' >&2; false",
    });
    const record = gzipSync(JSON.stringify({ config: { secrets: { password: "se@same" } } }));
    cluster.secrets = [
      { type: "helm.sh/release.v1", data: { release: btoa(record.toString("base64")) } },
      { data: { token: btoa("tulip7\n"), user: btoa("me") } },
    ];
    await expect(night()).rejects.toThrow(
      "has failed in db: no sql://me:[masked]@db with [masked].",
    );
  });

  test("a copy that was killed, or that a pod ran beside, is no backup; the release starts again", async () => {
    const { site, cluster, on, list } = await borgSite();
    on(lastCopy, ({ actor }) => actor.kill());
    await expect(site.backUp()).rejects.toThrow("killed");
    expect(cluster.state).toBe("0 2 backup");
    await site.resume();
    expect(cluster.state).toBe("2");
    on(lastCopy, () => cluster.scale(2));
    await expect(site.backUp()).rejects.toThrow(
      "a pod has started while its volumes were copied: db-1",
    );
    expect(await list()).toContain("release page: no backup yet");
  });

  test("a restore that lacks space or is cut off loses nothing, and ends when it is run again", async () => {
    const { site, cluster, on, sh, backUp, bringBack } = await borgSite();
    await backUp();
    await sh("cd volumes/web; echo later | tee db/data/new >files/data/new");
    on(/^df/, () => printing("head\ndisk 9 9 0"));
    await expect(bringBack()).rejects.toThrow(/needs 1 MiB .* has 0 MiB free/);
    expect(cluster.state).toBe("2");
    on(/^mv.*files\/restoring/, () => failing("Input/output error", 1));
    await expect(bringBack()).rejects.toThrow("Input/output error");
    await expect(backUp()).rejects.toThrow(
      "an interrupted restore, rollback, move or import has left page stopped",
    );
    on(/^/);
    await sh("echo web page/killed >backups/held/page");
    await site.resume();
    expect(cluster.state).toBe("0 2 command");
    await bringBack();
    expect(
      await sh("cd volumes/web; cat */*/new db/data/table files/data/*/photo; ls */data"),
    ).toBe("later\nlater\nrow\nclosed\nphotodb/data:\ntable\n\nfiles/data:\na b\n");
    expect(cluster.state).toBe("2");
  });

  test("only the release's own old backups are removed, and none of today", async () => {
    const { sh, backUp } = await borgSite();
    await sh(`for one in 1:release@pages@other 2:release@page@olderZ 3:release@page@oldZ; do
      borg create --timestamp 2020-01-0\${one%:*}T12:00:00 node1::\${one#*:} inspected; done
      borg create node1::release@page@nightZ inspected`);
    await backUp();
    expect(await sh("borg list --short node1")).toMatch(
      /^\S+@other\n\S+@oldZ\n\S+@nightZ\nrelease@page@\S+Z\n$/,
    );
  });

  /** Only the backup of an upgrade, under a Lease that stays. */
  async function upgradeSite(before?: Record<string, string>) {
    const all = await borgSite(before);
    const { session } = all.context;
    const named = { release: "page", namespace: "web", holder: "page/test" };
    const beforeUpgrade = async (more: object = {}) => {
      await runStep(session, access, {
        ...named,
        step: "acquire",
        arguments: { operation: "upgrade", process: "laptop 1", dead: "" },
      });
      const upgrade = { is_retry: false, recorded: "", needs_running: false, staying: [], ...more };
      const given = { settings: releaseSettingsPath, upgrade };
      await runStep(
        session,
        access,
        { ...named, step: "back_up", arguments: given },
        { prelude: borgEnvironment },
      );
    };
    return { ...all, beforeUpgrade };
  }

  test("before an upgrade, the release stays stopped, until its host finds that Helm has not come", async () => {
    const { site, cluster, sh, beforeUpgrade, context } = await upgradeSite();
    const recorded = { "chart.version": "1.0.0", "values.image.tag": "{{ .Chart.AppVersion }}" };
    await beforeUpgrade({ recorded: versionLines(recorded) });
    const resumed = site.resume();
    const [backup] = (await releaseArchives(context)).of("page");
    expect(await inspectArchive(backup!, context)).toEqual({
      description: ["The backup has 2 files with 0.0 KiB."],
      versions: { ...cluster.images, ...recorded },
      roots: ["db/data", "files/data"],
      parts: [],
    });
    expect(cluster.state).toBe("0 2 upgrade");
    await sh(
      "sed 's/ [0-9.]*$/ 1/' backups/held/page@test >overdue; mv overdue backups/held/page@test",
    );
    await resumed;
    expect(cluster.state).toBe("2");
    await beforeUpgrade({ needs_running: true });
    expect(cluster.state).toBe("2");
    await beforeUpgrade({ staying: ["Deployment/db"] });
    expect(cluster.state).toBe("0");
  });

  test("that backup is kept until the next upgrade, which the repair of a failed one is not", async () => {
    const { cluster, sh, backUp, beforeUpgrade, archives } = await upgradeSite();
    await sh(`for day in 1 2; do
      borg create --timestamp 2020-01-0\${day}T12:00:00 node1::release@page@2020-\${day}Z inspected; done
      borg rename node1::release@page@2020-1Z release@page@2020-1Z@upgrade
      echo "web/db 4 4" >sizes; mkdir backups/sizes; mv sizes backups/sizes/release@page`);
    await backUp();
    await beforeUpgrade({ is_retry: true });
    expect(await archives()).toBe(`release@page@upgrade\n${"release@page\n".repeat(3)}`);
    await beforeUpgrade();
    cluster.lease = undefined;
    await backUp();
    // The former one is an ordinary backup of 2020 again, and is pruned.
    expect(await archives()).toBe(
      `${"release@page\n".repeat(3)}release@page@upgrade\nrelease@page\n`,
    );
  });

  test("`before` stops the upgrade of a release that works, and not the repair of one that does not", async () => {
    const { cluster, beforeUpgrade, archives } = await upgradeSite({
      db: "echo refused >&2; false",
    });
    await expect(beforeUpgrade()).rejects.toThrow("`before` has failed in db: refused");
    expect([cluster.state, await archives()]).toEqual(["2", ""]);
    cluster.isReady = () => false;
    await beforeUpgrade();
    // Now no container runs at all, and none is waited for.
    cluster.note = null;
    await beforeUpgrade();
    expect(await archives()).toBe("release@page@upgrade\n".repeat(2));
  });

  test("a backup that is not clean stops an upgrade, and the release starts again", async () => {
    const { site, cluster, archives } = await borgSite();
    cluster.exitCode = 137;
    await expect(site.upgrade(second)).rejects.toThrow("its backup is not clean");
    expect([cluster.state, await archives()]).toEqual([
      "2",
      "release@page\nrelease@page__unclean\n",
    ]);
  });

  test("a backup that records no versions still restores, and says why it is not clean", async () => {
    const { sh, bringBack, lines } = await borgSite();
    await sh(`cd volumes/web; borg create --comment "db was killed" ../../node1::release@page@2020Z db/data files/data
      echo later >db/data/table`);
    expect(await bringBack()).toBe(true);
    expect(lines).toContain("  It is not clean: db was killed.");
    expect(await sh("cat volumes/web/db/data/table")).toBe("row\n");
  });

  /** Two backups of 2020, of which a prune leaves one. */
  const oldOnes = `for day in 1 2; do borg create --timestamp 2020-01-0\${day}T12:00:00 node1::release@page@2020-\${day}Z inspected; done`;
  const countOld = "borg list --short node1 | grep -c @2020";

  test("a backup after a kill is kept as not clean, and removes no older one", async () => {
    const { host, cluster, sh, backUp, bringBack, lines } = await borgSite();
    await sh(oldOnes);
    cluster.exitCode = 137;
    await expect(backUp()).rejects.toThrow(
      /not clean: db did not stop within .*`stopTimeout`.*`allow: \[forced-stop\]` to releases.page/,
    );
    expect([cluster.state, await sh(countOld)]).toEqual(["2", "2\n"]);
    await bringBack(false);
    expect(lines.at(-2)! + lines.at(-1)!).toContain("It is not clean: db did not stop");
    cluster.exitCode = 0;
    await backUp();
    expect([host.text("backups/problems/page"), await sh(countOld)]).toEqual([undefined, "1\n"]);
  });

  test("a release with data beside an empty volume is copied without a stop", async () => {
    const { stops, sh, backUp, list } = await borgSite();
    await sh(
      "rm volumes/web/db/data/table; printf 'web\\tdb-1\\tdb\\t/data\\t42\\t/var/lib/db\\n' >inspected",
    );
    await expect(backUp()).rejects.toThrow(
      /without being stopped.*db has written 42 MiB to \/var\/lib\/db/,
    );
    expect([stops.count, await list()]).toEqual([0, expect.stringContaining("page: 1 backup")]);
    await sh(": >inspected");
    expect(await backUp()).toBe(true);
  });

  test("a volume that has shrunk stops the pruning until its size is accepted", async () => {
    const { host, sh, backUp, context, lines } = await borgSite();
    await sh("head -c 2M /dev/zero >volumes/web/files/data/film");
    await backUp();
    await sh(`rm volumes/web/files/data/film; ${oldOnes}`);
    await backUp();
    // As after a reinstallation.
    await sh("rm -r backups/sizes");
    await backUp();
    expect([host.text("backups/sizes/release@page"), await sh(countOld)]).toEqual([
      expect.stringContaining("web/files 5 2097157\n"),
      "2\n",
    ]);
    await acceptSizes(context);
    expect(lines.at(-1)).toBe("Accepted the smaller backups of release page.");
    await backUp();
    expect(await sh(countOld)).toBe("1\n");
  });

  test("the last backup of a volume that the release has lost is never pruned", async () => {
    const { cluster, sh, backUp } = await borgSite();
    await sh(
      "cd volumes/web; borg create --timestamp 2019-01-01T12:00:00 ../../node1::release@page@2019Z db/data files/data",
    );
    cluster.volumes = { db: null };
    await backUp();
    await sh(oldOnes);
    await backUp();
    expect(await sh("borg list --short node1")).toMatch(/^release@page@2019Z@kept\n/);
  });

  test("a release that does not become ready is no success", async () => {
    const { cluster, sh, backUp, bringBack, lines } = await borgSite();
    await sh("sed -i 's/^READY_SECONDS = .*/READY_SECONDS = 0/' croft/croft_lifecycle/backup.py");
    cluster.onStart = () => (cluster.isReady = () => false);
    await expect(backUp()).rejects.toThrow("its volumes are backed up, but it is not ready");
    expect(await bringBack()).toBe(false);
    expect(lines).toContain("  The backup has 2 files with 0.0 KiB.");
    // Broken by: waiting for the timeout, which the test would not outlast.
    expect(lines.join("\n")).toContain("the table is damaged");
    expect(lines.at(-1)).toMatch(
      /^page: its data are restored, but page does not start: db exited with 1/,
    );
  });

  test("no release stops before a change of the cluster, or without its folders", async () => {
    const { cluster, stops, sh, night } = await borgSite();
    await sh("rm -r volumes; touch /run/croft-backup-cluster-only");
    await night();
    await expect(night()).rejects.toThrow("the claim db has no folder");
    expect([cluster.state, stops.count]).toEqual(["2", 0]);
  });
});
