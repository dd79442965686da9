import { lockedImage, rowOf } from "../../artifacts/images";
import type { LockRow } from "../../artifacts/lock";
import type { ArtifactSources } from "../../artifacts/resolve";
import type { Release } from "../../components/releases/schema";
import { isBuiltImage } from "../../components/releases/schema/build";
import {
  chartVersionKey,
  differingKeys,
  type Versions,
} from "../../components/releases/upgrade/versions";
import { type ImageReference, parseImage } from "../../inventory/image-reference";
import { type Site, withRole } from "../../inventory/site";
import { UsageError } from "../command-line";

/**
 * The versions that a release is to run again. A container that is newer than the backup keeps its
 * image.
 * @param recorded by the backup @param declared by the inventory
 * @returns undefined if the backup does not record them
 * @throws UsageError with what the user has to write first
 */
export function planVersions(
  release: Release,
  recorded: Versions,
  declared: Versions,
): Versions | undefined {
  const isChart = release.chart !== undefined;
  // The backup of a chart has the images of its containers too, which the inventory does not name.
  const former = Object.fromEntries(
    Object.entries(recorded).filter(([key]) => key.includes(".") === isChart),
  );
  if (Object.keys(former).length === 0) return undefined;
  const versions = isChart ? former : { ...declared, ...former };
  const edits = differingKeys(declared, versions).flatMap(
    (key) => editByHand(release, key, versions[key]) ?? [],
  );
  if (edits.length === 0) return versions;
  throw new UsageError(
    [
      `Nothing was changed. Do this first, without an \`npx croft up\`, and run this again:`,
      ...edits,
    ].join("\n  "),
  );
}

/** What Croft cannot write by itself. */
function editByHand(
  { name, chart, manifests, published, programs = [] }: Release,
  key: string,
  version: string | undefined,
): string | undefined {
  if (key === chartVersionKey)
    return published ? undefined : `put version ${version} of the chart back into ${chart}`;
  if (manifests !== undefined) {
    const container = key.replace(/^values\.|\.image$/g, "");
    return version === undefined
      ? `remove the container ${container} from ${manifests}`
      : `give the container ${container} in ${manifests} the image ${version} again`;
  }
  if (key.includes("."))
    return version === undefined
      ? `remove releases.${name}.${key} from the inventory`
      : `set releases.${name}.${key} to ${JSON.stringify(version)} in the inventory`;
  const container = programs.find((container) => container.name === key);
  if (container === undefined)
    return `declare the container ${key} in releases.${name} again, which ran ${version!.split("@")[0]}`;
  if (isBuiltImage(version!) === (container.build !== undefined)) return undefined;
  return container.build === undefined
    ? `give ${key} in releases.${name} its \`build\` again, in place of its \`image\``
    : `give ${key} in releases.${name} \`image: ${version}\` again, in place of its \`build\``;
}

/**
 * How an image of a backup is written. A tag that the lock file now has another digest for may be
 * in use elsewhere, so the inventory gets the digest.
 * @returns with `isLocked`, whether the lock file needs no new rows
 */
export function planImage(
  reference: string,
  sources: ArtifactSources,
): { image: ImageReference; isLocked: boolean } {
  const exact = parseImage(reference)!;
  const tagged = { repository: exact.repository, tag: exact.tag };
  const isExactLocked = lockedImage(sources, exact).length > 0;
  const rows = lockedImage(sources, tagged);
  if (rows.some(({ sha256 }) => sha256 === exact.sha256)) return { image: tagged, isLocked: true };
  return rows.length === 0 && !isExactLocked
    ? { image: tagged, isLocked: false }
    : { image: exact, isLocked: isExactLocked };
}

/**
 * Rows for the pinned images that a chart ran, if a `lock` has removed them since. The nodes have
 * them only by their digest.
 */
export function planChartPins(site: Site, recorded: Versions, sources: ArtifactSources): LockRow[] {
  const architectures = new Set(withRole(site, "worker").map(({ architecture }) => architecture));
  return Object.values(recorded)
    .flatMap((reference) => parseImage(reference) ?? [])
    .flatMap(({ sha256, ...tagged }) =>
      sha256 === undefined || lockedImage(sources, tagged).length > 0
        ? []
        : [...architectures].map((architecture) => ({
            ...rowOf(tagged),
            architecture,
            sha256,
            ofChart: true,
          })),
    );
}
