import { rows } from "../../text";
import type { Download } from "./resource";

/** One installed download: its lines in the record, and what has happened to its files since. */
export interface Installed {
  readonly sha256: string;
  readonly path: string;
  /** Its lines in the record, kept if it need not be downloaded again. */
  readonly lines: readonly string[];
  /** Current mode of a single file, four digits; "0755 of user 2" if root does not own it. */
  readonly mode: string;
  /**
   * "/usr/bin/x is gone", "/usr/bin/y was changed"; empty if all files are as they were installed.
   */
  readonly damage: readonly string[];
}

export interface InstalledSet {
  readonly version: string;
  /** By index of the download. */
  readonly downloads: ReadonlyMap<number, Installed>;
}

/**
 * State of a set, from its record, the stamps of its files, and the hashes of those whose stamp has
 * changed.
 */
export function installedSet(record: string, stamps: string, sums: string): InstalledSet {
  const live = new Map<string, { stamp: string; mode: string }>();
  for (const [, stamp = "", rights = "", path = ""] of fieldsOf(stamps)) {
    const [mode = "", owner = ""] = rights.split(":");
    live.set(path, { stamp, mode: owner === "0" ? mode : `${mode} of user ${owner}` });
  }
  const hashes = new Map(fieldsOf(sums).map(([sum = "", path = ""]) => [path, sum]));
  const lines = fieldsOf(record);
  const downloads = new Map<number, Installed>();
  for (const [, index, sha256 = "", path = ""] of lines.filter(([tag]) => tag === "D")) {
    const files = lines.filter(([tag, i]) => tag === "F" && i === index);
    const damage = files.flatMap(([, , sum = "", mode = "", stamp = "", file = ""]) => {
      const now = live.get(file);
      if (now === undefined) {
        return [`${file} is gone`];
      }
      if (now.stamp !== stamp && hashes.get(file) !== sum) {
        return [`${file} was changed`];
      }
      // A single file's mode is an input of its own; files from an archive must keep the archive's
      // modes.
      return now.mode !== mode && file !== path ? [`${file} has mode ${now.mode}`] : [];
    });
    const own = lines.filter(([tag, i]) => i === index && tag !== "V");
    downloads.set(Number(index), {
      sha256,
      path,
      lines: own.map((fields) => fields.join(" ")),
      mode: (live.get(path)?.mode ?? "").padStart(4, "0"),
      damage,
    });
  }
  const version = lines.find(([tag]) => tag === "V")?.[1] ?? "";
  return { version, downloads };
}

/** The declared download as installed on the host; undefined if it never was. */
export function liveDownload(
  declared: Download,
  installed: Installed | undefined,
): Download | undefined {
  if (installed === undefined) {
    return undefined;
  }
  const { damage } = installed;
  return {
    ...declared,
    path: installed.path,
    sha256: damage.length === 0 ? installed.sha256 : `[${damage.join(", ")}]`,
    mode: declared.strip < 0 ? installed.mode : declared.mode,
  };
}

function fieldsOf(text: string): string[][] {
  return rows(text).map((row) => row.split(/ +/));
}
