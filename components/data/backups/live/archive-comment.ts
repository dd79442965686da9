/**
 * The comment of a release's archive has a line "version KEY VALUE" for each version that the
 * release ran, and a line "cache-version N" with the version of Borg's files cache. Older archives
 * lack the last or both of these. A volume in another archive has a line "part VOLUME MODE OWNER
 * ARCHIVE ROOT". Any other line says why the backup is not clean.
 */
const prefix = "version ";
const cacheLine = /^cache-version (\d+)$/m;
const partLine = /^part (\S+) (live|stopped) (\S+) (\S+) (\S+)$/gm;

/** The `owner` of a volume that is in the same repository as the comment. */
export const mainRepository = ".";

/** A volume in the backup of a release. */
export interface ArchivedVolume {
  /** That of a `path` is the path. */
  readonly name: string;
  readonly isLive: boolean;
  /** The host whose repository has the archive. */
  readonly owner: string;
  readonly archive: string;
  /** The volume's path in the archive. */
  readonly root: string;
  /**
   * Borg's first warning about a file that it could not read.
   * @default absent: the archive is complete
   */
  readonly unreadable?: string;
}

/**
 * What an empty archive beside a backup says about it. croft_lifecycle/archives.py describes them.
 */
type Mark = "incomplete" | "unclean" | "shrunk";

/** The name of that archive, if it exists. @param backup "release@wiki@TIME" */
export function findMark(
  mark: Mark,
  backup: string,
  archives: readonly { readonly name: string }[],
): string | undefined {
  const [series, release, time] = backup.split("@");
  return archives.find(({ name }) => name.startsWith(`${series}@${release}__${mark}@${time}@`))
    ?.name;
}

/**
 * The warnings by volume.
 * @param comment of the mark `incomplete`, with a line "VOLUME WARNING" for each
 */
export const parseIncompleteMark = (comment: string) =>
  new Map(
    [...comment.matchAll(/^(\S+) (.*)$/gm)].map(([, name, warning]) => [
      decodeURIComponent(name!),
      warning!,
    ]),
  );

/**
 * Values are encoded, since Borg takes braces in a comment for placeholders. The same encoding
 * leaves an image as it is.
 */
export function versionLines(versions: Readonly<Record<string, string>>): string {
  return Object.entries(versions)
    .map(([key, value]) => `${prefix}${encodeURI(key)} ${encodeURI(value)}`)
    .join("\n");
}

export function parseComment(comment = "") {
  const lines = comment.replace(cacheLine, "").replace(partLine, "").split("\n");
  const pairs = lines
    .filter((line) => line.startsWith(prefix))
    .map((line) => line.slice(prefix.length).split(" ").map(decodeURI));
  return {
    problem: lines
      .filter((line) => !line.startsWith(prefix))
      .join(" ")
      .trim(),
    versions: Object.fromEntries(pairs) as Record<string, string>,
    cacheVersion: Number(cacheLine.exec(comment)?.[1] ?? 0),
    parts: [...comment.matchAll(partLine)].map(
      ([, name, mode, owner, archive, root]): ArchivedVolume => ({
        name: decodeURIComponent(name!),
        isLive: mode === "live",
        owner: owner!,
        archive: archive!,
        root: decodeURIComponent(root!),
      }),
    ),
  };
}
