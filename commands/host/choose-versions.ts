/**
 * Chooses the versions that releases start with: those that their data belong to, whatever the
 * inventory declares by now.
 */
import type { Archive } from "../../components/data/recovery/archives";
import { isWritten, volumesOf } from "../../components/data/volumes/model";
import { chartImages, parseChartImage } from "../../components/releases/charts/images";
import type { Release } from "../../components/releases/schema";
import {
  chartVersionKey,
  describeVersions,
  sameVersions,
  type Versions,
} from "../../components/releases/upgrade/versions";
import { taggedImage } from "../../inventory/image-reference";
import type { Site } from "../../inventory/site";
import { UsageError } from "../command-line";
import { planVersions } from "../rollback/plan";
import type { Dialogue } from "../run";
import type { Backups } from "./backups";
import { timeOf } from "./choose";
import type { Choice, Replacement } from "./journal";
import { replacesCluster } from "./plan";
import { confirm } from "../questions";
import { isData } from "./transfers";

/** What the state says about a release. */
export interface StoredRelease {
  /** Undefined in the state of Croft 0.1.0. */
  readonly versions: Versions | undefined;
  /** No earlier than its last upgrade, in milliseconds since 1970. */
  readonly changedAt: number;
}

/** The project's side of the choice. */
export interface VersionSources {
  readonly stored: ReadonlyMap<string, StoredRelease>;
  declared(release: Release): Versions;
  /** Why a new machine could not run these versions; undefined if it could. */
  obstacle(release: Release, versions: Versions, recorded: Versions): Promise<string | undefined>;
}

type Context = Dialogue & { readonly site: Site };
type Known = Pick<Replacement, "formers" | "releases" | "lost" | "installed" | "choices">;

/** The releases with data that start anew. Their upgrade would get no backup, and no conversion. */
export function restartedReleases(
  site: Site,
  { formers, releases }: Pick<Replacement, "formers" | "releases">,
): Release[] {
  const hasData = (release: Release) => {
    const claims = release.rendering?.facts?.claims;
    if (release.chart) return !claims || claims.created.length + claims.mounted.length > 0;
    return volumesOf(site, release).some((volume) => isData(volume) && isWritten(volume));
  };
  return site.releases
    .filter(({ name }) => releases.includes(name) || replacesCluster(site, formers))
    .filter(hasData);
}

/**
 * @returns what is recorded for each release that needs other versions than the declared ones
 * @throws UsageError
 */
export async function chooseVersions(
  known: Known,
  backups: Backups,
  sources: VersionSources,
  context: Context,
): Promise<Record<string, Versions>> {
  const chosen: Record<string, Versions> = {};
  for (const release of restartedReleases(context.site, known)) {
    const { name } = release;
    const recorded = await versionsOfData(release, known, backups, sources, context);
    if (recorded === "no data") continue;
    const declared = sources.declared(release);
    const obstacle = await obstacleTo(release, recorded, sources);
    if (obstacle !== undefined) {
      if (await confirm(context, obstacle, `Start ${name} with the declared versions?`)) continue;
      throw new UsageError(
        `Give ${name} the versions that its data belong to, and run this again.`,
      );
    }
    const versions = planVersions(release, recorded, declared)!;
    if (sameVersions(versions, declared)) continue;
    chosen[name] = recorded;
    context.say(
      `${name} starts with the versions that its data belong to, which are written into the inventory: ` +
        `${describeVersions(declared, versions).join(", ")}. Upgrade it afterwards.`,
    );
  }
  return chosen;
}

async function obstacleTo(
  release: Release,
  recorded: Versions,
  sources: VersionSources,
): Promise<string | undefined> {
  const declared = sources.declared(release);
  const others = `The data of ${release.name} belong to other versions than the inventory declares.`;
  let versions: Versions | undefined;
  try {
    versions = planVersions(release, recorded, declared);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return `${others} ${error.message}`;
  }
  if (versions === undefined) {
    const images = Object.values(recorded).map((image) => image.split("@")[0]);
    const hint = images.length > 0 ? `, except that it ran ${images.join(", ")}` : "";
    return `Nothing records which versions the data of ${release.name} belong to${hint}. Another version may not find them, or may convert them without a backup.`;
  }
  if (sameVersions(versions, declared)) return undefined;
  const obstacle = await sources.obstacle(release, versions, recorded);
  return obstacle && `${others} Those are not available: ${obstacle}.`;
}

/** Empty if they are unknown. */
async function versionsOfData(
  release: Release,
  { lost, installed, choices = [] }: Known,
  backups: Backups,
  sources: VersionSources,
  context: Context,
): Promise<Versions | "no data"> {
  const { name } = release;
  const { stored } = sources;
  const isCurrent = (archive: Archive | undefined) =>
    archive !== undefined && timeOf(archive) >= (stored.get(name)?.changedAt ?? Infinity);
  const present = installed[name] ?? stored.get(name)?.versions ?? {};
  const choice = choices.find((candidate) => candidate.release === name);
  const ownLost = lost.filter((volume) => volume.release === name);
  const written = volumesOf(context.site, release).filter(
    (volume) => isData(volume) && isWritten(volume),
  );
  const intact = written.filter(
    (volume) =>
      !ownLost.some((lostVolume) => lostVolume.name === volume.name) &&
      !choice?.volumes.includes(volume.name),
  );
  if (choice?.archive !== undefined) {
    const backup = (await backups.of(name)).find((stored) => stored.name === choice.archive);
    const archived = backup ? (await backups.open(backup)).versions : {};
    // Only the backup before an upgrade has the version of a chart. The others have just its
    // images.
    const isComplete = release.chart
      ? chartVersionKey in archived
      : Object.keys(archived).length > 0;
    const inferred = isCurrent(backup)
      ? present
      : rendersAll(release, archived) && sources.declared(release);
    const recorded = isComplete ? archived : { ...archived, ...inferred };
    // The backup of a chart also has the images of its containers, which the state does not name.
    const changes = describeVersions(recorded, { ...recorded, ...present });
    if (intact.length === 0 || changes.length === 0 || Object.keys(recorded).length === 0)
      return recorded;
    const situation =
      `${name} was upgraded after its backup (${changes.join(", ")}). ${choice.volumes.join(", ")} will have the data of the ` +
      `older versions, and ${intact.map((volume) => volume.name).join(", ")} those of the newer ones.`;
    return (await confirm(context, situation, "Start it with the older versions?"))
      ? recorded
      : present;
  }
  const fromHosts = ownLost.filter(
    (volume) =>
      isRestoredFromHost(choice, volume.folder) &&
      written.some((other) => other.name === volume.name),
  );
  for (const volume of fromHosts) {
    // The backup of a host records no versions.
    if (!isCurrent(await backups.ofHostWith(volume))) return {};
  }
  const isEmpty = ownLost.length > 0 && intact.length + fromHosts.length === 0;
  return isEmpty || !stored.has(name) ? "no data" : present;
}

/** Whether the declared chart runs the images of a backup. */
function rendersAll(release: Release, archived: Versions): boolean {
  const rendered = chartImages(release).map(({ reference }) => taggedImage(reference));
  const images = Object.values(archived).map(parseChartImage);
  return (
    images.length > 0 && images.every((image) => image && rendered.includes(taggedImage(image)))
  );
}

const isRestoredFromHost = (choice: Choice | undefined, folder: string) =>
  choice?.folders.some((restored) => restored.folder === folder) === true;
