import { type ImageReference, taggedImage } from "../inventory/image-reference";
import type { Architecture } from "../inventory/site";
import { catalogue } from "./catalogue";
import type { ImageFacts } from "./image-config";
import type { Learned } from "./learn";
import type { LockRow } from "./lock";
import type { ArtifactSources } from "./resolve";
import { withCause } from "./upstream";

/**
 * The name and version of an image's rows. An image with its digest in the inventory may have rows,
 * and needs none.
 */
export function rowOf({ repository: name, tag, sha256 }: ImageReference) {
  const version = sha256 === undefined ? tag : `${tag}@sha256:${sha256}`;
  return { name, version, source: `${name}:${version}` };
}

const rowsLike = (rows: readonly LockRow[], like: Pick<LockRow, "name" | "version">) =>
  rows.filter(({ name, version }) => name === like.name && version === like.version);

const hasRow = (rows: readonly LockRow[], architecture: LockRow["architecture"]) =>
  rows.some((row) => row.architecture === architecture);

/** The lock file's rows for the image of a release, one for each architecture. */
export function lockedImage(sources: ArtifactSources, image: ImageReference): LockRow[] {
  // One of Croft's own images is locked under a short name.
  const own = rowOf(image);
  return rowsLike(
    sources.lock,
    sources.catalogue.find(({ source }) => source === own.source) ?? own,
  );
}

/** Whether a row has the facts of the image's configuration, and not only its digest. */
export const isRead = ({ volumes }: ImageFacts) => volumes !== undefined;

/** An image that a site runs. */
export interface WantedImage extends ImageReference {
  /** Those of that site's workers. */
  readonly architectures: readonly Architecture[];
}

/** @param reference a tag, or "sha256:..." */
export type ImageReader = (
  repository: string,
  reference: string,
  wanted: readonly Architecture[],
) => Promise<ImageFacts[]>;

/** A mirror's rows name another source, or a digest for each architecture. */
const isFromMirror = (locked: readonly LockRow[], source: string) =>
  locked.some((row) => row.source !== source || row.sha256 !== locked[0]!.sha256);

/**
 * The digest that an image's tag had in its registry when it was pinned. Undefined if it is not
 * locked, or if its rows are a mirror's or those of one of Croft's own images.
 */
export function pinnedDigest(sources: ArtifactSources, image: ImageReference): string | undefined {
  const row = rowOf(image);
  const locked = rowsLike(sources.lock, row);
  return image.sha256 ?? (isFromMirror(locked, row.source) ? undefined : locked[0]?.sha256);
}

/**
 * Lock rows for the images of releases. A locked digest is kept, and an image is read only once for
 * each architecture that is wanted.
 *
 * @param known rows of the current lock file
 * @returns with `unread`, a message for each image that has its digest but could not be read
 */
export async function lockImages(
  known: readonly LockRow[],
  images: readonly WantedImage[],
  read: ImageReader,
): Promise<Learned & { readonly unread: readonly string[] }> {
  const [rows, missed, unread] = [[] as LockRow[], [] as string[], [] as string[]];
  const seen = new Set(catalogue().map(({ source }) => source));
  for (const image of images) {
    const row = rowOf(image);
    if (seen.has(row.source)) continue;
    seen.add(row.source);
    const locked = rowsLike(known, row);
    const done = locked.filter(isRead);
    const wanted = images
      .flatMap((image) => (rowOf(image).source === row.source ? image.architectures : []))
      .filter((architecture) => !hasRow(done, architecture));
    const isComplete =
      done.length > 0 && !wanted.some((architecture) => hasRow(locked, architecture));
    if (isComplete || isFromMirror(locked, row.source)) {
      rows.push(...locked);
      continue;
    }
    const digest = image.sha256 ?? locked[0]?.sha256;
    try {
      const facts = await read(image.repository, digest ? `sha256:${digest}` : image.tag, wanted);
      const fresh = facts.filter((platform) => !hasRow(done, platform.architecture));
      rows.push(...done, ...fresh.map((platform) => ({ ...row, ...platform })));
    } catch (error) {
      rows.push(...locked);
      (digest ? unread : missed).push(`${taggedImage(image)}: ${withCause(error as Error)}`);
    }
  }
  return { rows, missed, unread };
}
