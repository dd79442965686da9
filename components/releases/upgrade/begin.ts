import type { HostAccess } from "../../../provider/access";
import type { Session } from "../../../provider/kind";
import { versionLines } from "../../backups/live/archive-comment";
import { borgEnvironment } from "../../backups/live/borg";
import { releaseSettingsPath } from "../../backups/live/places";
import { fieldsOf } from "../../kubernetes/live/api/fields";
import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import { inheritedHolder } from "../../lifecycle/lease";
import { Operation } from "../../lifecycle/operation";
import { type Named, runStep } from "../../lifecycle/steps";
import { chartVersionKey, sameVersions, type Versions } from "./versions";
import { type Declared, needsOldVersion, withoutBackupAdvice } from "./announce";
import { Cluster } from "./cluster";
import { pullImages } from "./images";
import type { UpgradePlan } from "./inputs";
import {
  halfRestored,
  hasClaims,
  type Progress,
  progressOf,
  unfinishedRollback,
  versionsIn,
  versionsOfData,
  writeRecord,
} from "./record";
import { askWebApps, isAnswer } from "./web-apps";

/** What `pulumi up` does to an installed release in any case. */
export interface Reconciliation {
  /** Reads its newest revision. */
  read(): Promise<StoredRelease | undefined>;
  /** Deletes the records of unfinished revisions, and repairs drift. @returns its newest revision afterwards */
  repair(): Promise<StoredRelease | undefined>;
}

/** The upgrades that Helm is working on, by release. They keep their Lease until their ReleaseCheck, in this same process. */
const underWay = new Map<string, Operation>();

/** The operation that `beginUpgrade` has left open, or else a new one. */
export function upgradeOperation(
  { session, access }: Cluster,
  { release, namespace, upgrade: { members } }: Named & { readonly upgrade: UpgradePlan },
  inherited: string | undefined,
): Operation | Promise<Operation> {
  const open = underWay.get(release);
  underWay.delete(release);
  if (open !== undefined && !open.session.signal.aborted) return open;
  const say = (line: string) => session.progress(line);
  return Operation.begin({
    name: "upgrade",
    release,
    namespace,
    session,
    members,
    access,
    say,
    inherited,
  });
}

/**
 * Everything before Helm. If the versions change, it pulls the images, notes which web apps answer, and backs the release up, which
 * then stays stopped until Helm starts the new version.
 * @throws Error if any of that fails. The old version keeps running then.
 */
export async function beginUpgrade(
  session: Session,
  declared: Declared,
  reconciliation: Reconciliation,
  inherited = inheritedHolder(declared.release),
): Promise<void> {
  const { members } = declared.upgrade;
  if (members.length === 0) {
    const newest = await reconciliation.read();
    if (newest !== undefined) await pull(session, declared, versionsIn(newest));
    return void (await reconciliation.repair());
  }
  const cluster = await Cluster.through(session, members);
  const operation = await upgradeOperation(cluster, declared, inherited);
  const fenced = new Cluster(operation.session, cluster.access);
  const needsCheck = await prepare(operation, fenced, declared, reconciliation).catch(
    (error: unknown) => operation.fail(error),
  );
  if (needsCheck) underWay.set(declared.release, operation);
  else await operation.end("succeeded");
}

/** @throws Error if the release would start on half of a backup, or on the data of other versions */
export function refuseUnfinishedRollback(
  { record, isHeld }: Progress,
  { release, versions, upgrade }: Pick<Declared, "release" | "versions" | "upgrade">,
): void {
  if (record?.restored === undefined || !isHeld) return;
  if (record.restored === halfRestored || !sameVersions(record.from, versions))
    throw new Error(unfinishedRollback(release, upgrade.stack));
}

/** @returns whether the release has the record of an upgrade now */
async function prepare(
  operation: Operation,
  cluster: Cluster,
  declared: Declared,
  { read, repair }: Reconciliation,
): Promise<boolean> {
  const { versions, upgrade } = declared;
  const before = await read();
  const progress = await noteAttempt(cluster, declared, before);
  const { record, isHeld, hasStarted } = progress;
  refuseUnfinishedRollback(progress, declared);
  if (before !== undefined) await pull(cluster.session, declared, versionsOfData(before, progress));
  const repaired = await repair();
  const newest = before ?? repaired;
  if (newest === undefined) return false;

  const from = versionsOfData(newest, progress);
  if (sameVersions(from, versions)) {
    // The repair has set only what the chart declares, which need not include the number of replicas.
    if (isHeld && record === undefined && !operation.isInherited)
      await operation.step("start", { reasons: ["backup", "upgrade", "restart", "command"] });
    return record !== undefined;
  }
  const backupHost = (hasClaims(newest) || upgrade.savedPaths) && upgrade.backupHost;
  if (backupHost && upgrade.backupObstacle)
    throw new Error(
      `${notUpgraded(declared.release, upgrade.backupObstacle)}. ${withoutBackupAdvice(declared.release)}`,
    );
  // A further attempt has to reach the state before the first one, and keeps its backup.
  const isRetry = record?.restored === undefined && (hasStarted || record?.attempted === true);
  if (!isRetry) await beginRecord(cluster, declared, from, progress);
  // Even if the old images return, the data are no longer theirs.
  else if (hasStarted) await writeRecord(cluster, declared, { ...record!, images: "" });
  if (backupHost) await backUp(operation, backupHost, declared, { newest, from, isRetry });
  return true;
}

/**
 * Once Helm has begun a revision with other versions, a hook or an init container may have converted the data. This is recorded,
 * because the repair may delete that revision.
 */
async function noteAttempt(
  cluster: Cluster,
  named: Named,
  newest: StoredRelease | undefined,
): Promise<Progress> {
  const progress = await progressOf(cluster.get, named);
  const { record } = progress;
  if (record === undefined || record.restored !== undefined || record.attempted) return progress;
  if (newest === undefined || sameVersions(versionsIn(newest), record.from)) return progress;
  const attempted = { ...record, attempted: true } as const;
  await writeRecord(cluster, named, attempted);
  return { ...progress, record: attempted };
}

async function beginRecord(
  cluster: Cluster,
  declared: Declared,
  from: Versions,
  { record, images, isHeld }: Progress,
) {
  const { workers, webApps } = declared.upgrade;
  const responses = await askWebApps(cluster, workers, declared.namespace, webApps);
  const answering = responses.filter(isAnswer).map(({ url }) => url);
  const answered = isHeld && record !== undefined ? record.answered : answering;
  await writeRecord(cluster, declared, { from, images, answered });
}

const notUpgraded = (release: string, reason: string) =>
  `${release} was not upgraded and keeps its present version, because ${reason.trim()}\nRemove the cause, and run \`npx croft up\` again`;

async function pull(session: Session, declared: Declared, known: Versions): Promise<void> {
  if (sameVersions(known, declared.versions)) return;
  await pullImages(session, { ...declared, known }, declared.upgrade.nodes).catch(
    ({ message }: Error) => {
      throw new Error(notUpgraded(declared.release, message));
    },
  );
}

async function backUp(
  { session, holder }: Operation,
  access: HostAccess,
  { release, namespace, values, chart }: Declared,
  { newest, from, isRetry }: { newest: StoredRelease; from: Versions; isRetry: boolean },
): Promise<void> {
  const stoppedOf = (kind: string, pods: unknown) =>
    Object.entries(fieldsOf(pods)).flatMap(([name, pod]) =>
      fieldsOf(pod)["replicas"] === 0 ? `${kind}/${name}` : [],
    );
  const upgrade = {
    is_retry: isRetry,
    // The backup itself records the images.
    recorded: chartVersionKey in from ? versionLines(from) : "",
    needs_running: needsOldVersion(newest),
    staying: chart
      ? chart.stopped
      : [...stoppedOf("Deployment", values["pods"]), ...stoppedOf("CronJob", values["jobs"])],
  };
  const given = { settings: releaseSettingsPath, upgrade };
  session.progress(`backing up ${release} before its upgrade`);
  try {
    const request = { step: "back_up", release, namespace, holder, arguments: given } as const;
    await runStep(session, access, request, { prelude: borgEnvironment });
  } catch (error) {
    throw new Error(
      `${notUpgraded(release, `its backup has failed: ${(error as Error).message}`)}. ${withoutBackupAdvice(release)}`,
    );
  }
}
