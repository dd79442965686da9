/**
 * Where PostgreSQL's images keep their data.
 * @see Dockerfile and docker-entrypoint.sh of docker-library/postgres
 */
import { posix } from "node:path";
import { postgresMajor } from "#artifacts/newer";
import { type ImageReference, parseImage } from "#inventory/image-reference";
import { isWithin } from "../../containers/containers";

export const conversionGuide = "docs/guides/postgresql.md";

export function majorOf(image: ImageReference | string | undefined): number | undefined {
  const parsed = typeof image === "string" ? parseImage(image) : image;
  return parsed && postgresMajor(parsed.repository, parsed.tag);
}

const home = "/var/lib/postgresql";
const usualVolumes = [`${home}/data`, home];

/**
 * For an image of another name, such as a mirror's, that has a volume where PostgreSQL's have one.
 */
export function presumedMajor(
  image: string,
  mounts: readonly { readonly mountPath: string }[],
): number | undefined {
  const isMounted = (major: number) =>
    mounts.some(({ mountPath }) => mountPath === volumeOf(major));
  // All versions before 18 have the same layout.
  if (isMounted(17)) return 17;
  return isMounted(18) ? majorOf(`postgres:${parseImage(image)?.tag}`) : undefined;
}

/** The folder of a volume that converted data get, as in the images since 18. */
export const folderOf = (major: number) => `${major}/docker`;

const volumeOf = (major: number) => usualVolumes[major < 18 ? 0 : 1]!;
const defaultPgdata = (major: number) =>
  major < 18 ? volumeOf(major) : `${home}/${folderOf(major)}`;

/**
 * The mount that is meant for a container's data, and their folder in it. There is no folder if the
 * mount is at another version's path, where this one does not look.
 */
export function dataMountOf<
  Mount extends { readonly mountPath: string; readonly readOnly?: boolean },
>(
  major: number,
  environment: Readonly<Record<string, unknown>>,
  mounts: readonly Mount[],
): { mount: Mount; folder?: string } | undefined {
  const pgdata = posix.resolve("/", String(environment["PGDATA"] ?? defaultPgdata(major)));
  const writable = mounts
    .filter(({ readOnly }) => !readOnly)
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  const mount = writable.find(({ mountPath }) => isWithin(pgdata, mountPath));
  // The image's own VOLUME hides what a mount above it has there.
  if (mount && (!isWithin(pgdata, volumeOf(major)) || isWithin(mount.mountPath, volumeOf(major))))
    return { mount, folder: posix.relative(mount.mountPath, pgdata) };
  const misplaced = writable.find(({ mountPath }) => usualVolumes.includes(mountPath));
  return misplaced && { mount: misplaced };
}

/** How a container is declared so that a version finds its data. */
export interface Layout {
  /** The volume's mount path so far, and from now on. */
  readonly from: string;
  readonly to: string;
  /** Undefined if it is the image's default. */
  readonly pgdata: string | undefined;
}

/** @param folder of the data in the volume */
export function layoutOf(major: number, from: string, folder: string): Layout {
  const to = usualVolumes.includes(from) ? volumeOf(major) : from;
  const pgdata = posix.join(to, folder);
  return { from, to, pgdata: pgdata === defaultPgdata(major) ? undefined : pgdata };
}
