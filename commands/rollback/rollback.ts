import { timeInName, upgradeSuffix } from "../../components/data/backups/live/places";
import { chosen } from "../../components/data/recovery/archives";
import { openBackup } from "../../components/data/recovery/contents";
import { releaseNamed } from "../../components/data/recovery/release-named";
import {
  backupsOfRelease,
  type RepositoryChoice,
  type StoredBackup,
} from "../../components/data/recovery/repositories";
import { catchUp, newerFiles, unpack } from "../../components/data/recovery/restore";
import { rewrite } from "../../components/data/recovery/rewrite";
import { refuseUnkeptInRelease } from "../../components/data/recovery/unkept";
import { type LeasedRelease, withLease } from "../../components/data/recovery/with-lease";
import { SshApi } from "../../components/kubernetes/live/api/ssh";
import { counted, duration, size } from "../../components/common/units";
import { newestRevision } from "../../components/releases/live/record";
import {
  awaitWebApps,
  describeResponse,
  isAnswer,
} from "../../components/releases/readiness/web-apps";
import type { Release } from "../../components/releases/schema";
import { pullImages } from "../../components/releases/upgrade/images";
import { isUpgrading, phaseOf } from "../../components/releases/upgrade/phase";
import { backendsOf, imageNodes } from "../../components/releases/upgrade/plan";
import {
  halfRestored,
  progressOf,
  removeRecord,
  versionsIn,
  writeRecord,
} from "../../components/releases/upgrade/record";
import {
  describeVersions,
  sameVersions,
  type Versions,
} from "../../components/releases/upgrade/versions";
import { withRole } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import { acceptsDamage, describeGaps } from "../restore/gaps";
import { changeOf, planRestore, type RestorePlan } from "../restore/release";
import { agreed } from "../run";
import type { SiteContext } from "../site";
import { type PathChoice, pathsToRestore } from "./paths";
import { planVersions } from "./plan";
import type { Project } from "./project";
import { restoredLayouts } from "./postgres";

export interface RollbackArgs extends RepositoryChoice, PathChoice {
  readonly stack: string;
  readonly release: string;
  /** Prefix of the backup's time, as listed. @default absent: the backup before the last upgrade */
  readonly at?: string;
}

/**
 * Brings back the versions and the data of one backup. The release stays stopped from before its
 * data are exchanged until Helm has the old versions, so neither version ever runs on the other's
 * data.
 * @throws UsageError before anything has changed
 */
export async function rollback(
  args: RollbackArgs,
  context: SiteContext,
  project: Project,
): Promise<boolean> {
  const release = releaseNamed(context.site, args.release);
  return withLease(
    { name: "rollback", stack: args.stack },
    release,
    context,
    (leased, leasedContext) => restoreAndRevert(args, leased, leasedContext, project),
  );
}

async function restoreAndRevert(
  args: RollbackArgs,
  leased: LeasedRelease,
  context: SiteContext,
  project: Project,
): Promise<boolean> {
  const { site, session, say } = context;
  const { release } = leased;
  const { name } = release;
  await refuseUnkeptInRelease(release, context);
  const named = { release: name, namespace: release.namespace };
  const backup = await openBackup(
    chooseBackup(args, await backupsOfRelease(release, args, context)),
    context,
  );
  const restoreIt = command(
    "restore",
    `--release ${name} --at "${backup.time}" --stack ${args.stack}`,
  );
  const { description, versions: recorded } = backup;
  const versions = planVersions(release, recorded, project.declared(release));
  if (versions === undefined)
    throw new UsageError(
      `the backup of ${backup.time} does not say which versions ${name} ran; \`${restoreIt}\` brings back its data alone`,
    );

  const cluster = await SshApi.through(session, withRole(site, "control-plane").map(accessOf));
  const newest = await newestRevision(cluster, named);
  if (newest === undefined)
    throw new UsageError(`${name} is not installed; run \`npx croft up\` first`);
  const running = versionsIn(newest);
  const progress = await progressOf(cluster, named);
  const { record, images } = progress;
  const phase = phaseOf(progress, newest);
  // Run twice, it must not set aside what was written after the first time.
  if (phase.name === "settled" && sameVersions(running, versions)) {
    say(`${name} already runs the versions of ${backup.time}, so nothing was changed.`);
    say(`To go back to the data of that time too, run \`${restoreIt}\`.`);
    return true;
  }
  if (args.at === undefined && isUpgrading(phase))
    refuseOlderBackup(name, backup, recorded, record!.from);
  const isRestored =
    record?.restored === backup.name &&
    (phase.name === "restored" || sameVersions(phase.versions, versions));

  let restore: RestorePlan | undefined;
  if (isRestored) say(`An interrupted rollback has restored the data of ${backup.time}.`);
  else {
    const paths = await pathsToRestore(release, backup, args, context);
    restore = await planRestore(release, backup, args.stack, context, paths);
    for (const line of description) say(`  ${line}`);
    const since = timeOf(backup);
    const { files, bytes } = await newerFiles(restore.all, since, context);
    const age = duration(Date.now() / 1000 - since);
    say(
      `  It sets aside the last ${age}, in which ${counted(files, "file")} with ${size(bytes)} changed.`,
    );
  }
  announceVersions(name, running, versions, context);
  const write = await project.prepare(release, versions, recorded);
  if (!args.yes && !(await agreed(context, "roll it back"))) return false;

  if (release.programs !== undefined) {
    const upcoming = { values: newest.config ?? {}, versions, known: versions };
    await pullImages(session, upcoming, imageNodes(site), say);
  }
  let restored = await unpack(restore?.all ?? [], context);
  if (!(await acceptsDamage(name, restored, args.yes, context))) return false;
  await project.requireUnlocked();
  const repetition = command("rollback", `${name} --at "${backup.time}" --stack ${args.stack}`);
  // By this, `pulumi up` knows whether the data are already those of the versions that it is given.
  const note = (restored: string) =>
    writeRecord(cluster, named, { from: versions, images, answered: [], restored });
  const revert = async () => {
    await note(backup.name);
    const written = write(await restoredLayouts(release, running, versions, context));
    if (written.length > 0) say(`Wrote ${written.join(" and ")}.`);
    say(`Running \`pulumi up\` for ${name}.`);
    await project.apply(release);
  };
  if (restore === undefined)
    await leased.whileStopped([], async () => {
      await leased.beginChange();
      await revert();
    });
  else {
    const steps = {
      change: changeOf(repetition, restore.all),
      volumes: restored.map((volume) => volume.name),
      prepare: async () => {
        restored = await catchUp(restored, context);
      },
      write: async () => {
        await note(halfRestored);
        await restore.swap(restored);
      },
      beforeStart: revert,
    };
    await rewrite(leased, steps, context);
  }
  await project.applyRoutes(release);
  await removeRecord(cluster, named);
  const problem = (await leased.awaitReady()) ?? describeGaps(restored);
  if (problem !== undefined)
    throw new Error(`${name}: its versions and data are back, but ${problem}`);
  return reportWebApps(release, cluster, context);
}

/** @throws UsageError */
function chooseBackup(
  { release, stack, at }: RollbackArgs,
  archives: readonly StoredBackup[],
): StoredBackup {
  if (at !== undefined) return chosen(release, archives, at);
  const backup = archives.findLast(({ name }) => name.includes(`Z${upgradeSuffix}`));
  if (backup !== undefined) return backup;
  const times = archives.map(({ time }) => time).join(", ");
  throw new UsageError(
    archives.length === 0
      ? `${release} has no backup yet, so there is nothing to go back to; \`npx croft up --stack ${stack}\` makes one before each upgrade`
      : `${release} has no backup from before an upgrade; choose one of its others with --at: ${times}`,
  );
}

/**
 * An upgrade that has ended before its backup leaves that of the upgrade before, which is one
 * version too old.
 * @param worked the versions before the unfinished upgrade @throws UsageError
 */
function refuseOlderBackup(
  name: string,
  { time }: StoredBackup,
  recorded: Versions,
  worked: Versions,
): void {
  if (Object.keys(worked).every((key) => worked[key] === recorded[key])) return;
  throw new UsageError(
    `the last upgrade of ${name} has made no backup, and that of ${time} is from before an earlier one. To cancel the last upgrade, ` +
      `undo its edit of the inventory, and run \`npx croft up\`. To go back further, add --at "${time}"`,
  );
}

/** In seconds since 1970. Only an archive's name has its time in UTC. */
const timeOf = ({ name }: StoredBackup) => timeInName(name) / 1000;

function announceVersions(
  name: string,
  running: Versions,
  versions: Versions,
  { say }: SiteContext,
) {
  for (const change of describeVersions(running, versions)) say(`  ${change}`);
  say(`  Other settings of ${name} stay as the inventory has them now, and are applied too.`);
}

async function reportWebApps(release: Release, cluster: SshApi, { site, say }: SiteContext) {
  const workers = withRole(site, "worker").map(accessOf);
  const responses = await awaitWebApps(
    cluster.session,
    cluster,
    workers,
    release.namespace,
    backendsOf(site, release),
  );
  const failing = responses.filter((response) => !isAnswer(response)).map(describeResponse);
  say(
    failing.length === 0
      ? `${release.name}: rolled back`
      : `${release.name}: its versions and data are back, but ${failing.join(", and ")}. If other settings were changed with ` +
          "the upgrade, undo them too, run `npx croft up`, and restore the backup again.",
  );
  return failing.length === 0;
}
