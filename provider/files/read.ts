import type { HostAccess } from "../access";
import type { Reader } from "../kind";
import { shellScripts } from "../shell-file";
import { sha256, rows } from "../text";

const READ = shellScripts(__dirname, "files.sh")("read_files");

/**
 * `stat -c` format that shows whether a file was touched since an Artifact installed it: size,
 * times and inode.
 */
export const STAMP = "%s:%.9Y:%.9Z:%i";

export interface FileSpec {
  /** The whole content. */
  readonly content: string;
  /** "user:group" */
  readonly owner: string;
  /** Octal, four digits: "0644". */
  readonly mode: string;
}

/**
 * The files of one host as they are, by path; missing ones are left out. Content is compared by
 * hash.
 *
 * @param sensitive true: content that differs never leaves the host
 */
export async function readFiles(
  reader: Reader,
  access: HostAccess,
  declared: Readonly<Record<string, FileSpec>>,
  sensitive = false,
): Promise<Record<string, FileSpec>> {
  const paths = Object.keys(declared);
  if (paths.length === 0) return {};
  const hashes = new Map(paths.map((path) => [path, sha256(declared[path]!.content)]));
  const { facts, stderr } = await reader.probe(access, {
    text: READ,
    vars: {
      paths: paths.join("\n"),
      wanted: paths.map((path) => `${hashes.get(path)}  ${path}`).join("\n"),
      shown: sensitive ? "" : paths.join("\n"),
    },
  });
  // A file that a failing SD card or disk cannot read must not be reported as missing.
  const unreadable = rows(stderr).filter((row) =>
    /^stat: (?!.*: (No such file|Not a dir))/.test(row),
  );
  if (unreadable.length > 0) throw new Error(`${access.host}: ${unreadable.join("; ")}`);
  const sums = parseSums(facts["sums"]);
  const live = rows(facts["stats"]).map((row): [string, FileSpec] => {
    const [kind = "", names = "", ids = "", mode = "", ...path] = row.split("|");
    const name = path.join("|");
    const wanted = declared[name]!;
    const content = liveContent(kind, sums.get(name), facts[`content:${name}`]);
    return [
      name,
      {
        content: sums.get(name) === hashes.get(name) ? wanted.content : content,
        owner: liveOwner(wanted.owner, names, ids),
        mode: mode.padStart(4, "0"),
      },
    ];
  });
  return Object.fromEntries(live);
}

/** What a preview shows instead of content that must not or cannot be shown. */
function liveContent(kind: string, sum: string | undefined, content: string | undefined): string {
  if (kind === "directory") return "[is a directory: will be renamed with the suffix .off]";
  if (!kind.startsWith("regular")) return `[is a ${kind}]`;
  return content ?? `[differs: sha256 ${sum ?? "unknown"}]`;
}

/** In the declaration's form: numeric if that is, or if the host has no name for the IDs. */
function liveOwner(declared: string, names: string, ids: string): string {
  return /^\d+:\d+$/.test(declared) || names.includes("UNKNOWN") ? ids : names;
}

/**
 * Rows of sha256sum(1): "HASH PATH"; after a leading backslash, backslashes in the path are
 * doubled.
 */
function parseSums(text: string | undefined): Map<string, string> {
  return new Map(
    rows(text).map((row) => {
      const escaped = row.startsWith("\\");
      const [sum, path] = (escaped ? row.slice(1) : row).split(/ {2}(.*)/s) as [string, string];
      return [escaped ? path.replaceAll("\\\\", "\\") : path, sum];
    }),
  );
}
