import { downloadChart } from "../../artifacts/chart-download";
import { chartRow, keepCharts } from "../../artifacts/charts";
import { readImage } from "../../artifacts/image-config";
import { isRead, lockedImage, pinnedDigest, rowOf } from "../../artifacts/images";
import { type LockRow, rowKey } from "../../artifacts/lock";
import type { Registries } from "../../artifacts/registry";
import type { ArtifactSources } from "../../artifacts/resolve";
import { type ImageReference, taggedImage } from "../../inventory/image-reference";
import type { Architecture } from "../../inventory/site";
import type { ReleasePart } from "../release-versions";
import type { NewVersion } from "./write-versions";

export interface Locked {
  readonly version: NewVersion;
  readonly rows: readonly LockRow[];
  readonly notes: readonly string[];
}

export interface Locking {
  readonly project: string;
  readonly sources: ArtifactSources;
  readonly registries: Registries;
  /** Those of the site's workers. */
  readonly architectures: readonly Architecture[];
  /** The images of all stacks' containers that are not being updated. */
  readonly otherImages: readonly ImageReference[];
}

/**
 * Reads what the lock file needs for a new version, and downloads a chart into the project.
 * @throws Error
 */
export function lockChoice(part: ReleasePart, version: string, locking: Locking): Promise<Locked> {
  return part.kind === "image"
    ? lockImage(part, version, locking)
    : lockChart(part, version, locking);
}

async function lockImage(
  { release, container, image: old }: ReleasePart & { kind: "image" },
  tag: string,
  { sources, registries, architectures, otherImages }: Locking,
): Promise<Locked> {
  const tagged = { repository: old.repository, tag };
  const pinned = pinnedDigest(sources, tagged);
  // The rows of a mirror, or of one of Croft's own images, are not this command's to replace.
  if (old.sha256 === undefined && pinned === undefined && lockedImage(sources, tagged).length > 0)
    return { version: { release, container, image: tagged }, rows: [], notes: [] };

  // These rows replace those of the tag, which another stack may have read for its own workers.
  const read = lockedImage(sources, tagged).filter(isRead);
  const wanted = [...architectures, ...read.map((row) => row.architecture as Architecture)];
  const facts = await readImage(registries, tagged.repository, tag, wanted);
  const { sha256 } = facts[0]!;
  const wouldMoveOthers =
    pinned !== undefined &&
    pinned !== sha256 &&
    (lockedImage(sources, tagged).some(({ ofChart }) => ofChart) ||
      otherImages.some(
        (image) => image.sha256 === undefined && taggedImage(image) === taggedImage(tagged),
      ));
  const image = old.sha256 !== undefined || wouldMoveOthers ? { ...tagged, sha256 } : tagged;
  return {
    version: { release, container, image },
    rows: facts.map((platform) => ({ ...rowOf(image), ...platform })),
    notes:
      wouldMoveOthers && old.sha256 === undefined
        ? [
            "its digest is written into the inventory, so that other containers with this tag keep their image",
          ]
        : [],
  };
}

async function lockChart(
  { release, source: url }: ReleasePart,
  version: string,
  { project, sources, registries }: Locking,
): Promise<Locked> {
  const chart = { url, version };
  const key = rowKey(chartRow(chart));
  const { rows, missed } = await keepCharts(
    project,
    // It would delete the charts of any other rows.
    sources.lock.filter((row) => rowKey(row) === key),
    [{ ...chart, ...(sources.mirror && { mirror: sources.mirror.http }) }],
    (wanted) => downloadChart(wanted, registries),
  );
  if (missed[0] !== undefined) throw new Error(missed[0].slice(`${key}: `.length));
  return { version: { release, chart }, rows, notes: [] };
}
