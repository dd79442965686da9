import type { HostAccess } from "../../../../provider/access";
import type { Announcement, Session } from "../../../../provider/kind";
import { longestBackupSeconds, releasesScriptPath } from "../../../backups/live/places";
import { versionLines } from "../../../backups/live/archive-comment";
import { fieldsOf } from "../../../kubernetes/live/api/fields";
import type { StoredRelease } from "../../../kubernetes/live/api/helm-records";
import { allowAdvice } from "../../schema/allowances";
import { describeChanges, type Revised } from "../../upgrade/changes";
import { chartVersionKey, sameVersions, type Versions } from "../../upgrade/versions";
import { Cluster } from "./cluster";
import type { UpgradePlan } from "./plan";
import {
  hasClaims,
  type Named,
  progressOf,
  versionsIn,
  versionsOfData,
  writeRecord,
} from "./record";
import { askWebApps, isAnswer } from "./web-apps";

/** A release as it is declared. */
export interface Declared extends Named, Revised {
  readonly upgrade: UpgradePlan;
}

/** Helm runs such a hook before it changes the workloads, and the hook may need them. */
const needsOldVersion = ({ hooks = [] }: StoredRelease) =>
  hooks.some(({ events }) => events?.includes("pre-upgrade"));

/**
 * The line that says what a run does to a release, and the warning of an upgrade without a backup.
 * @param from the versions that its data belong to
 */
export function announce(newest: StoredRelease, from: Versions, declared: Declared): Announcement {
  const { release, upgrade } = declared;
  const isUpgrade = !sameVersions(from, declared.versions);
  const isBackedUp = isUpgrade && upgrade.backupHost !== false && hasClaims(newest);
  const before = { versions: isUpgrade ? from : versionsIn(newest), values: newest.config ?? {} };
  const hook = needsOldVersion(newest) ? ", and then started again for its pre-upgrade hook" : "";
  const parts = [
    ...describeChanges(before, declared, isBackedUp),
    ...(isBackedUp ? [`backed up first${hook}`] : []),
  ];
  return {
    lines: parts.length === 0 ? [] : [`${release}: ${parts.join("; ")}`],
    warnings: isUpgrade && upgrade.warns ? unprotected(newest, declared) : [],
  };
}

function unprotected(newest: StoredRelease, { release, upgrade: { paths } }: Declared): string[] {
  const advice = hasClaims(newest)
    ? `Add \`${release}: {}\` to \`backups.releases\`, and it is backed up first`
    : paths.length > 0 && `Copy ${paths.join(", ")} first`;
  if (advice === false) return [];
  return [
    `releases.${release}: the new version starts on its data without a backup, and the old one may be unable to read them ` +
      `afterwards. ${advice}. ${allowAdvice(release, "upgrade-without-backup")}.`,
  ];
}

/**
 * Notes which web apps answer, and backs the release up. It stays stopped until Helm starts the new version.
 * @throws Error if the backup fails. Its host then starts the old version again.
 */
export async function beginUpgrade(
  session: Session,
  newest: StoredRelease,
  declared: Declared,
): Promise<void> {
  const { members, workers, webApps, backupHost } = declared.upgrade;
  if (members.length === 0) return;
  const cluster = await Cluster.through(session, members);
  const progress = await progressOf(cluster.get, declared);
  const from = versionsOfData(newest, progress);
  if (sameVersions(from, declared.versions)) return;
  const { record, images, isHeld, hasStarted } = progress;
  // The repair of a failed upgrade has to reach the state before that one, and keeps its backup.
  const isRepair = hasStarted && record?.restored === undefined;
  if (isRepair) {
    // Even if the old images return, the data are no longer theirs.
    await writeRecord(cluster, declared, { ...record!, images: "" });
  } else {
    const responses = await askWebApps(cluster, workers, declared.namespace, webApps);
    const answering = responses.filter(isAnswer).map(({ url }) => url);
    const answered = isHeld && record !== undefined ? record.answered : answering;
    await writeRecord(cluster, declared, { from, images, answered });
  }
  if (backupHost === false || !hasClaims(newest)) return;
  await backUp(session, backupHost, declared, {
    upgrade: isRepair ? "repair" : "first",
    // The script itself records the images.
    recorded: chartVersionKey in from ? versionLines(from) : "",
    needed_running: needsOldVersion(newest) ? "yes" : "",
  });
}

const BACK_UP = `export upgrade recorded needed_running declared_stopped; sh ${releasesScriptPath} "$release"`;

async function backUp(
  session: Session,
  access: HostAccess,
  { release, values }: Declared,
  settings: Readonly<Record<string, string>>,
): Promise<void> {
  const stoppedOf = (kind: string, pods: unknown) =>
    Object.entries(fieldsOf(pods)).flatMap(([name, pod]) =>
      fieldsOf(pod)["replicas"] === 0 ? `${kind}/${name}` : [],
    );
  const stopped = [
    ...stoppedOf("Deployment", values["pods"]),
    ...stoppedOf("CronJob", values["jobs"]),
  ];
  const vars = { release, ...settings, declared_stopped: stopped.join(" ") };
  session.progress(`backing up ${release} before its upgrade`);
  try {
    await session.run(access, { text: BACK_UP, vars }, { timeoutSeconds: longestBackupSeconds });
  } catch (error) {
    throw new Error(
      `${release} was not upgraded and keeps its present version, because its backup has failed: ${(error as Error).message.trim()}\n` +
        "Remove the cause, and run `pulumi up` again. To upgrade without a backup, add " +
        `\`allow: [upgrade-without-backup]\` to releases.${release}`,
    );
  }
}
