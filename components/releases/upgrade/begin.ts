import type { HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { versionLines } from "../../data/backups/live/archive-comment";
import { borgEnvironment } from "../../data/backups/live/borg";
import { releaseSettingsPath } from "../../data/backups/live/places";
import { fieldsOf } from "../../kubernetes/live/api/fields";
import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import { inheritedHolder } from "../../data/lifecycle/lease";
import { Operation } from "../../data/lifecycle/operation";
import { type Named, runStep } from "../../data/lifecycle/steps";
import { SshApi } from "../../kubernetes/live/api/ssh";
import { halfWrittenRefusals } from "../live/unfinished-changes";
import { chartVersionKey, sameVersions, type Versions } from "./versions";
import { type Declared, needsOldVersion, withoutBackupAdvice } from "./inspect";
import { pullImages } from "./images";
import type { UpgradePlan } from "./inputs";
import {
  hasClaims,
  type Progress,
  progressOf,
  unfinishedRollback,
  versionsIn,
  writeRecord,
} from "./record";
import { askWebApps, isAnswer } from "../readiness/web-apps";
import { phaseOf } from "./phase";
import { removeConversions } from "./postgres/pod";
import { conversionsOf, convertStopped, keyOf, requireConvertible } from "./postgres/steps";

/** What `pulumi up` does to an installed release in any case. */
export interface Reconciliation {
  /** Reads its newest revision. */
  read(): Promise<StoredRelease | undefined>;
  /**
   * Repairs drift, and marks an unfinished revision as failed.
   * @returns its newest revision afterwards
   */
  repair(): Promise<StoredRelease | undefined>;
}

/**
 * The upgrades that Helm is working on, by release. They keep their Lease until their ReleaseCheck,
 * in this same process.
 */
const underWay = new Map<string, Operation>();

/** The operation that `beginUpgrade` has left open, or else a new one. */
export function upgradeOperation(
  { session, access }: SshApi,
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
 * Everything before Helm. If the versions change, it pulls the images, notes which web apps answer,
 * and backs the release up, which then stays stopped until Helm starts the new version.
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
    await refuseHalfWritten(session, declared);
    const newest = await reconciliation.read();
    if (newest !== undefined) await pull(session, declared, versionsIn(newest));
    return void (await reconciliation.repair());
  }
  const cluster = await SshApi.through(session, members);
  const operation = await upgradeOperation(cluster, declared, inherited);
  const leasedCluster = new SshApi(operation.session, cluster.access);
  const needsCheck = await prepare(operation, leasedCluster, declared, reconciliation).catch(
    (error: unknown) => operation.fail(error),
  );
  if (needsCheck) underWay.set(declared.release, operation);
  else await operation.end("succeeded");
}

/**
 * @throws Error if the release would start on half of a backup, or on the data of other versions
 */
export function refuseUnfinishedRollback(
  progress: Progress,
  { release, versions, upgrade }: Pick<Declared, "release" | "versions" | "upgrade">,
): void {
  const { name, versions: restored } = phaseOf(progress, undefined);
  const isForOthers = ["restored", "reverting"].includes(name) && !sameVersions(restored, versions);
  if (name === "restoring" || isForOthers)
    throw new Error(unfinishedRollback(release, upgrade.stack));
}

/** The command that this run has waited for may have been killed. */
async function refuseHalfWritten(
  session: Session,
  declared: Declared,
  isStopped = false,
): Promise<void> {
  const [refusal] = await halfWrittenRefusals(session, declared, isStopped);
  if (refusal !== undefined) throw new Error(refusal);
}

/** @returns whether the release has the record of an upgrade now */
async function prepare(
  operation: Operation,
  cluster: SshApi,
  declared: Declared,
  { read, repair }: Reconciliation,
): Promise<boolean> {
  const before = await read();
  const progress = await noteAttempt(cluster, declared, before);
  refuseUnfinishedRollback(progress, declared);
  await refuseHalfWritten(cluster.session, declared, progress.isHeld);
  if (before !== undefined)
    await pull(cluster.session, declared, phaseOf(progress, before).versions);
  // A killed run may have left a server on the data that the repair starts another one on.
  if (progress.isHeld) await removeConversions(cluster, declared);
  const repaired = await repair();
  const newest = before ?? repaired;
  if (newest === undefined) return false;

  const phase = phaseOf(progress, newest);
  if (!sameVersions(phase.versions, declared.versions)) {
    await prepareData(operation, cluster, declared, newest, progress);
    return true;
  }
  // The repair has set only what the chart declares, which need not include the number of replicas.
  if (progress.isHeld && phase.name === "settled" && !operation.isInherited)
    await operation.step("start", { reasons: ["backup", "upgrade", "restart", "command"] });
  return phase.name !== "settled";
}

/** Records the upgrade, backs the release up, and converts its databases. */
async function prepareData(
  operation: Operation,
  cluster: SshApi,
  declared: Declared,
  newest: StoredRelease,
  progress: Progress,
): Promise<void> {
  const { release, upgrade } = declared;
  const refuse = ({ message }: Error) => Promise.reject(new Error(notUpgraded(release, message)));
  const { name: phase, versions: from } = phaseOf(progress, newest);
  const planned = await conversionsOf(cluster, declared, newest, from, progress);
  if (phase === "converted" && progress.record!.converted === keyOf(planned)) return;
  const backupHost = (hasClaims(newest) || upgrade.savedPaths) && upgrade.backupHost;
  if (backupHost && upgrade.backupObstacle)
    throw new Error(
      `${notUpgraded(release, upgrade.backupObstacle)}. ${withoutBackupAdvice(release)}`,
    );
  // The checks ask the old server, which a killed run has stopped.
  if (phase === "converted" || (planned.length > 0 && progress.isHeld)) {
    const isOwnStop = phase === "converted" || (!backupHost && phase !== "settled");
    await operation.step("start", {
      reasons: ["backup", "upgrade", ...(isOwnStop ? (["command"] as const) : [])],
    });
    await operation.step("await_ready", { seconds: 120 });
  }
  const conversions = await requireConvertible(cluster, declared, planned).catch(refuse);

  // A further attempt has to reach the state before the first one, and keeps its backup.
  const reached = phaseOf({ ...progress, staysStopped: false }, newest).name;
  const isRetry = reached === "attempted" || reached === "started";
  // Even if the old images return, the data are no longer theirs.
  const record = isRetry
    ? { ...progress.record!, converted: undefined, ...(reached === "started" && { images: "" }) }
    : await newRecord(cluster, declared, from, progress);
  await writeRecord(cluster, declared, record);
  const converts = conversions.length > 0;
  if (backupHost)
    await backUp(operation, backupHost, declared, { newest, from, isRetry, converts });
  if (!converts) return;
  await convertStopped(operation, cluster, declared, conversions, Boolean(backupHost)).catch(
    refuse,
  );
  await writeRecord(cluster, declared, { ...record, converted: keyOf(planned) });
  // If the old version returned by itself from now on, the new one would lack its writes.
  await operation.step("stop", { volumes: [] });
}

/**
 * Once Helm has begun a revision with other versions, a hook or an init container may have
 * converted the data. This is recorded, because a later revision may have the former versions
 * again.
 */
async function noteAttempt(
  cluster: SshApi,
  named: Named,
  newest: StoredRelease | undefined,
): Promise<Progress> {
  const progress = await progressOf(cluster, named);
  const { name } = phaseOf(progress, newest);
  if (!["attempted", "started"].includes(name) || progress.record!.attempted) return progress;
  const record = { ...progress.record!, attempted: true } as const;
  await writeRecord(cluster, named, record);
  return { ...progress, record };
}

async function newRecord(
  cluster: SshApi,
  declared: Declared,
  from: Versions,
  { record, images, isHeld }: Progress,
) {
  const { workers, webApps } = declared.upgrade;
  const responses = await askWebApps(
    cluster.session,
    cluster,
    workers,
    declared.namespace,
    webApps,
  );
  const answering = responses.filter(isAnswer).map(({ url }) => url);
  const answered = isHeld && record !== undefined ? record.answered : answering;
  return { from, images, answered };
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
  {
    newest,
    from,
    isRetry,
    converts,
  }: { newest: StoredRelease; from: Versions; isRetry: boolean; converts: boolean },
): Promise<void> {
  const stoppedOf = (kind: string, pods: unknown) =>
    Object.entries(fieldsOf(pods)).flatMap(([name, pod]) =>
      fieldsOf(pod)["replicas"] === 0 ? `${kind}/${name}` : [],
    );
  const upgrade = {
    is_retry: isRetry,
    converts,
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
