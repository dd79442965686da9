/**
 * The comment of a release's archive has a line "version KEY VALUE" for each version that the release ran, and a line
 * "cache-version N" with the version of Borg's files cache. Any other line says why the backup is not clean. Older archives lack
 * the last or both of these.
 */
const prefix = "version ";
const cacheLine = /^cache-version (\d+)$/m;

/** Values are encoded, since Borg takes braces in a comment for placeholders. The same encoding leaves an image as it is. */
export function versionLines(versions: Readonly<Record<string, string>>): string {
  return Object.entries(versions)
    .map(([key, value]) => `${prefix}${encodeURI(key)} ${encodeURI(value)}`)
    .join("\n");
}

export function parseComment(comment = "") {
  const lines = comment.replace(cacheLine, "").split("\n");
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
  };
}
