/**
 * A release's backup and restore, with the real Borg; skipped without it. The cluster and systemd are stand-ins: what the real
 * ones do is shown in test/lab/5-release-backups.test.ts.
 */
import { describe, expect, test } from "vitest";
import { inspectArchive } from "../../../components/lifecycle/data/archives";
import { backUpRelease } from "../../../commands/backup/release";
import { acceptSizes } from "../../../commands/backup/sizes";
import { releaseArchives, reportReadiness } from "../../../commands/restore/release";
import { restore } from "../../../commands/restore/restore";
import { versionLines } from "../../../components/backups/live/archive-comment";
import { backupScriptPath, releasesScriptPath } from "../../../components/backups/live/places";
import { planReleaseBackups } from "../../../components/backups/plan";
import { renderReleaseFiles } from "../../../components/backups/render-releases";
import { volumesDefaults } from "../../../components/volumes/schema";
import { StandInHost } from "../../components/kubernetes/stand-in-host";
import { access } from "../../provider/support/world";
import { nodes, smallSite } from "../../support/site";
import { has } from "../../support/prerequisites";

/** One Deployment with two claims. Like a database, it writes when it stops. */
const kubectl = `cd "$host"; read -r replicas note <workload
case $* in
  *" exec "*chroot*) while [ "$1" != /host ]; do shift; done; shift
    for word; do shift; case $word in "$host"/croft-local/*) word=$host/node2/\${word#*croft-local/} ;; esac; set -- "$@" "$word"; done
    exec "$@" ;;
  *" get pod croft-backup-reader-node2 "*) printf Running ;;
  *nodeSelector*) cat locals 2>/dev/null || : ;;
  *jobTemplate*) printf '%s\\n' "page db x.invalid/db:1" "page wait--mounts shell:1" "other db x.invalid/db:9" ;;
  *" exec "*) while [ "$1" != -- ]; do shift; done; shift; cd volumes/web/db/data; exec "$@" ;;
  *" apply "*) cat >lease ;;
  *" delete lease "*) rm -f lease ;;
  *readyReplicas*) echo "page Deployment/db $replicas $(cat ready 2>/dev/null || echo "$replicas")" ;;
  *terminationGracePeriodSeconds*) echo 120 ;;
  *" --watch "*)
    echo "db-1 db "
    until grep -q ^0 workload; do sleep 0.1; done
    echo "db-1 db exit $(cat exit-code 2>/dev/null || echo 0)" ;;
  *volumeMounts*) [ "$replicas" = 0 ] || echo "db-1 node1 db" ;;
  *" get pod croft-backup-inspector "*) printf Succeeded ;;
  *" logs "*) cat inspected ;;
  *deployments,statefulsets*) echo "page Deployment/db $replicas ,app=db,\${note:+ $note}" ;;
  *" patch "*)
    echo "$*" | sed 's/.*held":"*\\([^"}]*\\).*replicas":\\([0-9]*\\).*/\\2 \\1/; s/ null//' >workload
    [ "$replicas" = 0 ] || [ ! -f stop.hook ] || . ./stop.hook
    [ "$replicas" = 0 ] || echo closed >>volumes/web/db/data/table ;;
  *" pvc "*) cat claims ;;
  *containerStatuses*) [ "$replicas" = 0 ] || echo "db db-1" ;;
  *claimName*) [ "$replicas" = 0 ] || echo "db db-1" ;;
esac`;

/** The real binary, after what a test has put into NAME.hook. */
const hooked = (name: string) =>
  `[ ! -f "$host/${name}.hook" ] || . "$host/${name}.hook"; PATH='${process.env["PATH"]}' exec ${name} "$@"`;

async function prepared(before: Record<string, string> = {}) {
  const host = new StandInHost(
    {
      ...{ kubectl, borg: hooked("borg"), mv: hooked("mv"), df: hooked("df") },
      ...{ borgmatic: ":", sync: ":", curl: "echo ok", root: 'printf %s "$host"' },
      systemctl: 'echo "$*" >>"$host/units"',
      "systemd-run": 'echo "$*" >"$host/timer"',
    },
    {
      workload: "2\n",
      claims: "page db\npage files\nother foreign\n",
      "own/member": "digest",
      "borgmatic/passphrase": "word",
      "volumes/web/db/data/table": "row\n",
      "volumes/web/files/data/a b/photo": "photo",
    },
  );
  const root = (await host.run(access, { text: "root" })).stdout;
  const sh = async (text: string, stdin = "") =>
    (
      await host.run(
        access,
        { text: `cd ${root}; export HOME=${root}/backups; ${text}` },
        { stdin },
      )
    ).stdout;
  const keep = { daily: 1, weekly: 0, monthly: 0 };
  const site = smallSite({
    hosts: nodes("node1"),
    volumes: volumesDefaults,
    nfs: { host: "node1", directory: root, mountPoint: root },
    backups: {
      to: { host: "node1", folder: root },
      folders: ["/etc"],
      keep,
      releases: [{ name: "page", before }],
    },
  });
  await sh("mkdir backups croft systemd; borg init --encryption none node1");
  for (const [path, text] of Object.entries(renderReleaseFiles(planReleaseBackups(site)!, keep)))
    await sh(`cat >${path}`, text);
  const lines: string[] = [];
  const context = { site, session: host, say: (line: string) => void lines.push(line) };
  const args = { stack: "home", cluster: false, yes: true };
  return {
    ...{ host, sh, lines, context },
    night: () => sh(`sh ${backupScriptPath} config.yaml`),
    beforeUpgrade: (variables = "upgrade=first") =>
      sh(`${variables} sh ${releasesScriptPath} page`),
    archives: async () => (await sh("borg list --short node1")).replace(/@[^@\n]*Z/g, ""),
    backUp: () => backUpRelease("page", context),
    bringBack: (yes = true) => restore({ ...args, release: "page", yes }, context),
    list: () => restore(args, context).then(() => lines.slice(-2).join("\n")),
  };
}

describe.runIf(has("borg"))("with Borg", { timeout: 240_000 }, () => {
  // Broken by: the copy of the running release; unpacking over the present files.
  test("a release comes back as it was when it had stopped, and its later data are kept", async () => {
    const { host, sh, night, bringBack, list } = await prepared({
      db: `WORD='a "dump"'\necho "$WORD" >dump`,
    });
    await sh("cd volumes/web/db; chmod 0751 data; ln -s table data/link; ln data/table data/hard");
    await night();
    expect([host.text("workload"), host.text("backups/done")]).toEqual(["2\n", ""]);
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
    expect(host.text("workload")).toBe("2\n");
  });

  test("a dump that fails in a pipe fails the night, which still has the files", async () => {
    const { host, night, list } = await prepared({
      db: "(echo 'Access denied (root)' >&2; exit 2) | gzip >dump.gz; true",
    });
    await expect(night()).rejects.toThrow(
      "error: release page: its volumes are backed up, but `before` has failed in db: Access denied (root).\n",
    );
    expect([host.text("workload"), host.text("backups/done")]).toEqual(["2\n", undefined]);
    expect(await list()).toContain("release page: 1 backup");
  });

  test("a copy that was killed, or that a pod ran beside, is no backup; the release starts again", async () => {
    const { host, sh, backUp, list } = await prepared();
    const whileCopying = (text: string) =>
      sh("cat >borg.hook", `case $* in create*@still*) ${text} ;; esac`);
    await whileCopying("kill -9 $PPID; exit");
    await expect(backUp()).rejects.toThrow();
    expect(host.text("workload")).toBe("0 2 backup\n");
    expect(host.text("units")).toBe("restart --no-block croft-backup-resume.service\n");
    await sh(`sh ${releasesScriptPath} --resume`);
    expect(host.text("workload")).toBe("2\n");
    await whileCopying('echo 2 >"$host/workload"');
    await expect(backUp()).rejects.toThrow("a pod has started while its volumes were copied: db-1");
    expect(await list()).toContain("release page: no backup yet");
  });

  test("a restore that lacks space or is cut off loses nothing, and ends when it is run again", async () => {
    const { host, sh, backUp, bringBack } = await prepared();
    await backUp();
    await sh("cd volumes/web; echo later | tee db/data/new >files/data/new");
    await sh("cat >df.hook", "printf 'head\\ndisk 9 9 0\\n'; exit");
    await expect(bringBack()).rejects.toThrow(/needs 1 MiB .* has 0 MiB free/);
    expect(host.text("workload")).toBe("2\n");
    await sh("rm df.hook; cat >mv.hook", "case $* in *files/restoring*) exit 1 ;; esac");
    await expect(bringBack()).rejects.toThrow();
    await expect(backUp()).rejects.toThrow("held still by an import or a restore");
    await sh(`rm mv.hook; sh ${releasesScriptPath} --resume`);
    expect(host.text("workload")).toBe("0 2 command\n");
    await bringBack();
    expect(
      await sh("cd volumes/web; cat */*/new db/data/table files/data/*/photo; ls */data"),
    ).toBe("later\nlater\nrow\nclosed\nphotodb/data:\ntable\n\nfiles/data:\na b\n");
    expect(host.text("workload")).toBe("2\n");
  });

  test("only the release's own old backups are removed, and none of today", async () => {
    const { sh, backUp } = await prepared();
    await sh(`for one in 1:release@pages@other 2:release@page@olderZ 3:release@page@oldZ; do
      borg create --timestamp 2020-01-0\${one%:*}T12:00:00 node1::\${one#*:} workload; done
      borg create node1::release@page@nightZ workload`);
    await backUp();
    expect(await sh("borg list --short node1")).toMatch(
      /^\S+@other\n\S+@oldZ\n\S+@nightZ\nrelease@page@\S+Z\n$/,
    );
  });

  test("before an upgrade, the release stays stopped, until a timer finds that Helm has not come", async () => {
    const { host, sh, beforeUpgrade, context } = await prepared();
    const recorded = { "chart.version": "1.0.0", "values.image.tag": "{{ .Chart.AppVersion }}" };
    await beforeUpgrade(`upgrade=first recorded='${versionLines(recorded)}'`);
    await sh(`sh ${releasesScriptPath} --resume`);
    expect(host.text("workload")).toBe("0 2 upgrade\n");
    await sh(host.text("timer")!.replace(/.* (?=\/bin\/sh)/, ""));
    expect(host.text("workload")).toBe("2\n");
    const [backup] = (await releaseArchives(context))("page");
    expect(await inspectArchive(backup!.by, backup!, context)).toEqual({
      description: ["The backup has 2 files with 0.0 KiB."],
      versions: { db: "x.invalid/db:1", ...recorded },
    });
    await beforeUpgrade("upgrade=first needed_running=yes");
    expect(host.text("workload")).toBe("2\n");
  });

  test("that backup is kept until the next upgrade, which the repair of a failed one is not", async () => {
    const { sh, backUp, beforeUpgrade, archives } = await prepared();
    await sh(`for day in 1 2; do
      borg create --timestamp 2020-01-0\${day}T12:00:00 node1::release@page@2020-\${day}Z workload; done
      borg rename node1::release@page@2020-1Z release@page@2020-1Z@upgrade
      echo "web/db 4 4" >sizes; mkdir backups/sizes; mv sizes backups/sizes/release@page`);
    await backUp();
    await beforeUpgrade("upgrade=repair");
    expect(await archives()).toBe(`release@page@upgrade\n${"release@page\n".repeat(3)}`);
    await beforeUpgrade();
    expect(await archives()).toBe(`${"release@page\n".repeat(4)}release@page@upgrade\n`);
  });

  test("`before` stops the upgrade of a release that works, and not the repair of one that does not", async () => {
    const { host, sh, beforeUpgrade, archives } = await prepared({ db: "echo refused >&2; false" });
    await expect(beforeUpgrade()).rejects.toThrow("`before` has failed in db: refused");
    expect([host.text("workload"), await archives()]).toEqual(["2\n", ""]);
    await sh("echo 1 >ready");
    await beforeUpgrade();
    // Now no container runs at all, and none is waited for.
    await sh("rm ready");
    await beforeUpgrade();
    expect(await archives()).toBe("release@page\nrelease@page@upgrade\n");
  });

  test("a backup that is not clean stops an upgrade, and the release starts again", async () => {
    const { host, sh, beforeUpgrade, archives } = await prepared();
    await sh("echo 137 >exit-code");
    await expect(beforeUpgrade()).rejects.toThrow("its backup is not clean");
    await sh(`sh ${releasesScriptPath} --resume`);
    expect([host.text("workload"), await archives()]).toEqual(["2\n", "release@page\n"]);
  });

  test("a backup that records no versions still restores, and says why it is not clean", async () => {
    const { sh, bringBack, lines } = await prepared();
    await sh(`cd volumes/web; borg create --comment "db was killed" ../../node1::release@page@2020Z db/data files/data
      echo later >db/data/table`);
    expect(await bringBack()).toBe(true);
    expect(lines).toContain("  It is not clean: db was killed.");
    expect(await sh("cat volumes/web/db/data/table")).toBe("row\n");
  });

  /** Two backups of 2020, of which a prune leaves one. */
  const oldOnes = `for day in 1 2; do borg create --timestamp 2020-01-0\${day}T12:00:00 node1::release@page@2020-\${day}Z workload; done`;
  const countOld = "borg list --short node1 | grep -c @2020";

  test("a backup has a Lease while it runs, and a restore says what it holds", async () => {
    const { host, sh, backUp, bringBack, lines } = await prepared();
    await sh("cat >borg.hook", 'case $* in create*@still*) cp "$host/lease" "$host/seen" ;; esac');
    await backUp();
    expect([host.text("seen"), host.text("lease")]).toEqual([
      expect.stringContaining("holderIdentity: backup"),
      undefined,
    ]);
    await bringBack();
    expect(lines).toContain("  The backup has 2 files with 0.0 KiB.");
  });

  test("a backup after a kill is kept as not clean, and removes no older one", async () => {
    const { host, sh, backUp, bringBack, lines } = await prepared();
    await sh(`${oldOnes}; echo 137 >exit-code`);
    await expect(backUp()).rejects.toThrow(
      /not clean: db did not stop within .*`stopTimeout`.*`allow: \[forced-stop\]` to releases.page/,
    );
    expect([host.text("workload"), await sh(countOld)]).toEqual(["2\n", "2\n"]);
    await bringBack(false);
    expect(lines.at(-2)! + lines.at(-1)!).toContain("It is not clean: db did not stop");
    await sh("rm exit-code");
    await backUp();
    expect([host.text("backups/problems/page"), await sh(countOld)]).toEqual([undefined, "1\n"]);
  });

  test("a release with data beside an empty volume is copied without a stop", async () => {
    const { host, sh, backUp, list } = await prepared();
    await sh(
      "rm volumes/web/db/data/table; printf 'web\\tdb-1\\tdb\\t/data\\t42\\t/var/lib/db\\n' >inspected",
    );
    await expect(backUp()).rejects.toThrow(
      /without being stopped.*db has written 42 MiB to \/var\/lib\/db/,
    );
    expect([host.text("units"), await list()]).toEqual([
      undefined,
      expect.stringContaining("page: 1 backup"),
    ]);
    await sh(": >inspected");
    expect(await backUp()).toBe(true);
  });

  test("a volume that has shrunk stops the pruning until its size is accepted", async () => {
    const { host, sh, backUp, context, lines } = await prepared();
    await sh("head -c 2M /dev/zero >volumes/web/files/data/film");
    await backUp();
    await sh(`rm volumes/web/files/data/film; ${oldOnes}`);
    await backUp();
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
    const { sh, backUp } = await prepared();
    await sh(
      "cd volumes/web; borg create --timestamp 2019-01-01T12:00:00 ../../node1::release@page@2019Z db/data files/data",
    );
    await sh("echo page db >claims");
    await backUp();
    await sh(oldOnes);
    await backUp();
    expect(await sh("borg list --short node1")).toMatch(/^release@page@2019Z@kept\n/);
  });

  /** With a local volume on the host that makes the backups, and one on another node. */
  async function withLocalVolumes() {
    const all = await prepared();
    await all.sh(`mkdir -p croft-local/web/near/data node2/web/far/data
      echo near >croft-local/web/near/data/table; echo old >node2/web/far/data/table
      printf 'page %s %s\n' $PWD/croft-local/web/near/data node1 $PWD/croft-local/web/far/data node2 >locals`);
    return all;
  }

  // Broken by: trusting the size and time of a file that was written through a mapped page.
  test.runIf(has("rsync"))(
    "local volumes are in the same archive, as they were at the stop",
    async () => {
      const { sh, backUp } = await withLocalVolumes();
      await sh(
        "cat >stop.hook",
        "f=node2/web/far/data/table; touch -r $f time; echo new >$f; touch -r time $f",
      );
      await backUp();
      expect(
        await sh(
          "mkdir out; cd out; borg extract ../node1::$(borg list --short ../node1); grep -r . | sort",
        ),
      ).toBe(
        "db/data/table:closed\ndb/data/table:row\nfar/data/table:new\nfiles/data/a b/photo:photo\nnear/data/table:near\n",
      );
      expect(await sh("ls -A croft-local; cat croft-local/web/near/data/table")).toBe(
        "web\nnear\n",
      );
    },
  );

  test.runIf(has("rsync"))(
    "a local volume that cannot be copied fails the backup before the stop",
    async () => {
      const { host, sh, backUp } = await withLocalVolumes();
      await sh(
        "head -c 3M /dev/urandom >node2/web/far/data/large; cat >df.hook",
        "printf 'head\\ndisk 9 9 2\\n'; exit",
      );
      await expect(backUp()).rejects.toThrow(
        /a copy of far from node2 needs \d MiB .* can spare 2 MiB/,
      );
      await sh("rm -r df.hook node2/web/far/data");
      await expect(backUp()).rejects.toThrow("its volume far cannot be copied from node2: rsync: ");
      expect([host.text("units"), await sh("ls -A croft-local")]).toEqual([undefined, "web\n"]);
    },
  );

  test("a release that does not become ready is no success", async () => {
    const { sh, context, lines } = await prepared();
    await sh("echo 1 >ready");
    expect(await reportReadiness(context.site.releases[0]!, context, 0)).toBe(false);
    expect(lines.at(-1)).toMatch(
      /^page: its data are restored, but it is not ready .* Deployment\/db has 1 of 2 pods ready/,
    );
  });

  test("no release stops before a change of the cluster, or without its folders", async () => {
    const { host, sh, night } = await prepared();
    await sh("rm -r volumes; touch /run/croft-backup-cluster-only");
    await night();
    await expect(night()).rejects.toThrow("the claim db has no folder");
    expect([host.text("workload"), host.text("units")]).toEqual(["2\n", undefined]);
  });
});
