import { upgradeSuffix } from "../../components/backups/live/places";
import { Cluster } from "../../components/releases/live/upgrade/cluster";
import { newestRevision } from "../../components/releases/live/upgrade/logs";
import { progressOf, versionsIn, writeRecord } from "../../components/releases/live/upgrade/record";
import {
  awaitWebApps,
  describeResponse,
  isAnswer,
} from "../../components/releases/live/upgrade/web-apps";
import type { Release } from "../../components/releases/schema";
import { backendsOf } from "../../components/releases/upgrade/plan";
import {
  describeVersions,
  sameVersions,
  type Versions,
} from "../../components/releases/upgrade/versions";
import { counted, duration, size } from "../../components/units";
import { withRole } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { chosen, inspectArchive } from "../../components/lifecycle/data/archives";
import { UsageError } from "../command-line";
import {
  releaseNamed,
  whileLeased,
  whileStopped,
} from "../../components/lifecycle/data/release-volumes";
import { backupsOfRelease, type Kept, planRestore } from "../restore/release";
import { exchange, newerFiles, unpack } from "../../components/lifecycle/data/restore";
import { agreed } from "../run";
import type { SiteContext } from "../site";
import { planVersions } from "./plan";
import type { Project } from "./project";

export interface RollbackArgs {
  readonly stack: string;
  readonly release: string;
  /** Prefix of the backup's time, as listed. @default absent: the backup before the last upgrade */
  readonly at?: string;
  readonly yes: boolean;
}

/**
 * Brings back the versions and the data of one backup. The release stays stopped from before its data are exchanged until Helm
 * has the old versions, so neither version ever runs on the other's data.
 * @throws UsageError before anything has changed
 */
export async function rollback(
  args: RollbackArgs,
  context: SiteContext,
  project: Project,
): Promise<boolean> {
  const { site, session, say } = context;
  const release = releaseNamed(site, args.release);
  const { name } = release;
  const named = { release: name, namespace: release.namespace };
  const backup = chooseBackup(args, await backupsOfRelease(release, context));
  const restoreIt = command(
    "restore",
    `--release ${name} --at "${backup.time}" --stack ${args.stack}`,
  );
  const { description, versions: recorded } = await inspectArchive(backup.by, backup, context);
  const versions = planVersions(release, recorded, project.declared(release));
  if (versions === undefined)
    throw new UsageError(
      `the backup of ${backup.time} does not say which versions ${name} ran; \`${restoreIt}\` brings back its data alone`,
    );

  const cluster = await Cluster.through(session, withRole(site, "control-plane").map(accessOf));
  const newest = await newestRevision(cluster, named);
  if (newest === undefined)
    throw new UsageError(`${name} is not installed; run \`pulumi up\` first`);
  const running = versionsIn(newest);
  const { record, images, isHeld, hasStarted } = await progressOf(cluster.get, named);
  // Run twice, it must not set aside what was written after the first time.
  if (record === undefined && sameVersions(running, versions)) {
    say(`${name} already runs the versions of ${backup.time}, so nothing was changed.`);
    say(`To go back to the data of that time too, run \`${restoreIt}\`.`);
    return true;
  }
  const isRestored =
    record?.restored === backup.name && (hasStarted ? sameVersions(running, versions) : isHeld);

  let restore: Awaited<ReturnType<typeof planRestore>> | undefined;
  if (isRestored) say(`An interrupted rollback has restored the data of ${backup.time}.`);
  else {
    restore = await planRestore(release, backup, args.stack, context);
    for (const line of description) say(`  ${line}`);
    const since = timeOf(backup);
    const { files, bytes } = await newerFiles(restore.source, restore.all, since, context);
    const age = duration(Date.now() / 1000 - since);
    say(
      `  It sets aside the last ${age}, in which ${counted(files, "file")} with ${size(bytes)} changed.`,
    );
  }
  announceVersions(name, running, versions, context);
  const write = await project.prepare(release, versions);
  if (!args.yes && !(await agreed(context, "roll it back"))) return false;

  if (restore !== undefined) {
    say(`Unpacking the backup on ${backup.by.host.name}.`);
    await whileLeased(release, context, () => unpack(restore.source, restore.all, context));
  }
  await whileStopped(release, context, async () => {
    if (restore !== undefined)
      await whileLeased(release, context, () => exchange(restore.source, restore.all, context));
    // By this, `pulumi up` knows that the data are already those of the versions that it is given.
    await writeRecord(cluster, named, {
      from: versions,
      images,
      answered: [],
      restored: backup.name,
    });
    const written = write();
    if (written.length > 0) say(`Wrote ${written.join(" and ")}.`);
    say(`Running \`pulumi up\` for ${name}.`);
    await project.apply(release);
  });
  return reportWebApps(release, cluster, context);
}

/** @throws UsageError */
function chooseBackup({ release, stack, at }: RollbackArgs, archives: readonly Kept[]): Kept {
  if (at !== undefined) return chosen(release, archives, at);
  const backup = archives.findLast(({ name }) => name.includes(`Z${upgradeSuffix}`));
  if (backup !== undefined) return backup;
  const times = archives.map(({ time }) => time).join(", ");
  throw new UsageError(
    archives.length === 0
      ? `${release} has no backup yet, so there is nothing to go back to; \`pulumi up --stack ${stack}\` makes one before each upgrade`
      : `${release} has no backup from before an upgrade; choose one of its others with --at: ${times}`,
  );
}

/** In seconds since 1970. Only an archive's name has its time in UTC. */
const timeOf = ({ name }: Kept) => Date.parse(name.split("@")[2]!) / 1000;

function announceVersions(
  name: string,
  running: Versions,
  versions: Versions,
  { say }: SiteContext,
) {
  for (const change of describeVersions(running, versions)) say(`  ${change}`);
  say(`  Other settings of ${name} stay as the inventory has them now, and are applied too.`);
}

async function reportWebApps(release: Release, cluster: Cluster, { site, say }: SiteContext) {
  const workers = withRole(site, "worker").map(accessOf);
  const responses = await awaitWebApps(
    cluster,
    workers,
    release.namespace,
    backendsOf(site, release),
  );
  const failing = responses.filter((one) => !isAnswer(one)).map(describeResponse);
  say(
    failing.length === 0
      ? `${release.name}: rolled back`
      : `${release.name}: its versions and data are back, but ${failing.join(", and ")}. If other settings were changed with ` +
          "the upgrade, undo them too, run `pulumi up`, and restore the backup again.",
  );
  return failing.length === 0;
}
