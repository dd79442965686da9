import { isOlder } from "#artifacts/newer";
import { parseImage } from "#inventory/image-reference";
import { command } from "#inventory/suggest";
import type { Inspection } from "#provider/kind";
import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import type { Named } from "../../data/lifecycle/steps";
import { allowAdvice } from "../schema/allowances";
import { isBuiltImage } from "../schema/build";
import { describeChanges, replacedPods, type Revised } from "./changes";
import { describeVersions, differingKeys, sameVersions, type Versions } from "./versions";
import type { ChartInputs } from "../live/chart/render";
import type { UpgradePlan } from "./inputs";
import { hasClaims, versionsIn } from "./record";
import { inheritedHolder } from "../../data/lifecycle/lease";
import { planConversions } from "./postgres/plan";

/** A release as it is declared. */
export interface Declared extends Named, Revised {
  readonly upgrade: UpgradePlan;
  readonly chart?: ChartInputs | false;
}

export const withoutBackupAdvice = (release: string) =>
  `To upgrade without a backup, add \`allow: [upgrade-without-backup]\` to releases.${release}`;

/** Helm runs such a hook before it changes the workloads, and the hook may need them. */
export const needsOldVersion = ({ hooks = [] }: StoredRelease) =>
  hooks.some(({ events }) => events?.includes("pre-upgrade"));

export interface ReleaseInspection extends Inspection {
  /** The names of the workloads that would lose pods. @default none */
  readonly replaced?: readonly string[] | "all";
}

/**
 * The line that says what a run does to a release, and the warnings of a downgrade and of an
 * upgrade without a backup.
 * @param from the versions that its data belong to
 */
export function inspect(
  newest: StoredRelease,
  from: Versions,
  declared: Declared,
): ReleaseInspection {
  const { release, upgrade } = declared;
  const isUpgrade = !sameVersions(from, declared.versions);
  const isBackedUp =
    isUpgrade &&
    upgrade.backupHost !== false &&
    (hasClaims(newest) || upgrade.savedPaths !== undefined);
  const before = { versions: isUpgrade ? from : versionsIn(newest), values: newest.config ?? {} };
  const hook = needsOldVersion(newest) ? ", and then started again for its pre-upgrade hook" : "";
  const except = upgrade.unsaved ? `, except ${upgrade.unsaved.join(", ")}` : "";
  const postgres = planConversions(
    release,
    isUpgrade ? before.values : {},
    declared.values,
    isBackedUp,
  );
  const converted = postgres.conversions
    .filter((conversion) => conversion.from.folder !== conversion.to.folder)
    .map(({ to }) => to.container);
  // A rollback corrects the inventory after its preview.
  const refusals = inheritedHolder(release) === undefined ? postgres.refusals : [];
  const isStopped = isBackedUp || converted.length > 0;
  // The comparison of its objects tells better.
  const isRendered = Boolean(declared.chart);
  const parts = [
    ...describeChanges(before, declared, isBackedUp, converted),
    ...(converted.length > 0 ? ["its data are converted", `${release} stops meanwhile`] : []),
    ...(isBackedUp
      ? [upgrade.backupObstacle ? "CANNOT be backed up first" : `backed up first${except}${hook}`]
      : []),
  ];
  return {
    details: parts.length === 0 ? [] : [`${release}: ${parts.join("; ")}`],
    ...(refusals.length > 0 && { refusals }),
    replaced: isStopped ? "all" : isRendered ? [] : replacedPods(before, declared),
    warnings: [
      ...postgres.warnings.map((text) => `releases.${release}: ${text}`),
      ...(isBackedUp && upgrade.backupObstacle
        ? [
            `releases.${release}: its upgrade will be refused, since ${upgrade.backupObstacle}. Bring that host back, or undo the edit. ${withoutBackupAdvice(release)}.`,
          ]
        : []),
      ...(refusals.length > 0 ? [] : downgraded(newest, from, declared)),
      ...(isUpgrade && upgrade.warns && !isBackedUp ? unprotected(newest, declared) : []),
    ],
  };
}

function downgraded(
  newest: StoredRelease,
  from: Versions,
  { release, versions, upgrade }: Declared,
): string[] {
  const downgrades = describeDowngrades(from, versions);
  if (downgrades.length === 0 || !(hasClaims(newest) || upgrade.paths.length > 0)) return [];
  const rollback =
    upgrade.backupHost && hasClaims(newest)
      ? `To go back together with the data, run \`${command("rollback", `${release} --stack ${upgrade.stack}`)}\`. `
      : "";
  return [
    `releases.${release}: this is a downgrade on existing data (${downgrades.join(", ")}), and the older version may be unable to ` +
      `read them. If your checkout is out of date, update it. ${rollback}To downgrade on the present data, go on with \`npx croft up\`.`,
  ];
}

function unprotected(newest: StoredRelease, { release, upgrade: { paths } }: Declared): string[] {
  const advice = hasClaims(newest)
    ? "Add a `backups` section, and it is backed up first"
    : paths.length > 0 && `Copy ${paths.join(", ")} first`;
  if (advice === false) return [];
  return [
    `releases.${release}: the new version starts on its data without a backup, and the old one may be unable to read them ` +
      `afterwards. ${advice}. ${allowAdvice(release, "upgrade-without-backup")}.`,
  ];
}

/**
 * "app 3.0.0 -> 2.0.21" for each version that goes down. Tags of different repositories have no
 * order, nor have hashes.
 */
export function describeDowngrades(from: Versions, to: Versions): string[] {
  const changed = differingKeys(from, to);
  return changed.flatMap((key) => {
    const [old, next] = [from[key], to[key]];
    if (old === undefined || next === undefined || isBuiltImage(next)) return [];
    const [oldImage, nextImage] = [parseImage(old), parseImage(next)];
    const isLower =
      oldImage && nextImage
        ? oldImage.repository === nextImage.repository && isOlder(nextImage.tag, oldImage.tag)
        : !changed.includes(key.replace(/\w+$/, "repository")) && isOlder(next, old);
    return isLower ? describeVersions({ [key]: old }, { [key]: next }) : [];
  });
}
