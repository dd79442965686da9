/**
 * containerd would create a missing `path` as an empty folder, also where a file was meant. One
 * that is only read must exist.
 */
import { posix } from "node:path";
import { suggest } from "#inventory/suggest";
import type { Reader } from "#provider/kind";
import { quote, shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import type { ReadPaths } from "../data/host-folders";

const REPORT = shellScripts(__dirname, "missing-paths.sh")("report_missing_paths");

/** One sentence for each. A host that does not answer is reported by its own resources. */
export async function missingPaths(reader: Reader, all: readonly ReadPaths[]): Promise<string[]> {
  const ofHosts = all.map(async ({ access, paths }) => {
    if (paths.length === 0) return [];
    const script = { text: REPORT, vars: { paths: paths.join("\n") } };
    const answer = await reader.probe(access, script).catch(() => undefined);
    return paths.flatMap((path, index) => {
      const [part, ...neighbours] = rows(answer?.facts[`missing:${index + 1}`]);
      if (part === undefined) return [];
      const meant = suggest(posix.basename(part), neighbours);
      const other = meant && posix.join(posix.dirname(part), meant, path.slice(part.length));
      const correction = other
        ? `Did you mean ${other}? If not, put`
        : "Correct it in `volumes`, or put";
      return (
        `${access.host} has no ${path}, which is mounted read-only, so the container would get an empty folder. ` +
        `${correction} the file or folder there first. For an empty folder, run \`mkdir -p ${quote(path)}\` on ${access.host}`
      );
    });
  });
  return (await Promise.all(ofHosts)).flat();
}
