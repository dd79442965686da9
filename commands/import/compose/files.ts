import { isUtf8 } from "node:buffer";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { UsageError } from "../../command-line";

/** What is at a path on the workstation. */
interface Found {
  readonly isFolder: boolean;
  /** Only a small file in UTF-8 has it. */
  readonly text?: string;
  /** Only a readable folder has them. */
  readonly entries?: readonly string[];
  /** Why a file has no `text`, and what to do. */
  readonly reason?: string;
}

/** Reads a path on the workstation; undefined if it does not exist. */
export type ReadPath = (path: string) => Found | undefined;

/** The error for the faults of a Compose file. */
export function refusal(faults: readonly string[]): UsageError {
  return new UsageError(
    ["The file cannot be imported; nothing was changed.", ...faults].join("\n  "),
  );
}

/** @throws UsageError with the cause, if what was found at the path is not a text */
export function textOf(path: string, found: Found | undefined): string {
  if (found?.text !== undefined) return found.text;
  const reason = found
    ? (found.reason ?? "is a folder; name the file in it")
    : "does not exist; check its path, or copy it from the old machine";
  throw refusal([`${path} ${reason}`]);
}

const maxBytes = 2 ** 20;

export const readFromDisk: ReadPath = (written) => {
  const path = written.replace(/^~(?=\/)/, homedir);
  if (!existsSync(path)) return undefined;
  const found = statSync(path);
  const isFolder = found.isDirectory();
  try {
    if (isFolder) return { isFolder, entries: readdirSync(path).sort() };
    // Compose files name it to say that there is no env file.
    if (path === "/dev/null") return { isFolder, text: "" };
    if (!found.isFile() || found.size > maxBytes)
      return { isFolder, reason: "is not a regular file of up to 1 MiB; check its path" };
    return { isFolder, ...decoded(readFileSync(path)) };
  } catch {
    // Files that a container wrote are often readable only by root.
    return { isFolder, reason: "cannot be read; check its permissions" };
  }
};

/** No other encoding is converted: Docker passes a password's bytes as they are, so that would silently change it. */
function decoded(bytes: Buffer): Pick<Found, "text" | "reason"> {
  if (isUtf8(bytes) && !bytes.includes(0)) return { text: bytes.toString() };
  const raw = bytes.toString("latin1");
  if (/^(\xff\xfe|\xfe\xff|\0?([^\0]\0){2})/.test(raw))
    return { reason: "is saved as UTF-16; save it as UTF-8" };
  if (bytes.includes(0)) return { reason: "is not a text file; check its path" };
  const line = raw.split("\n").findIndex((it) => !isUtf8(Buffer.from(it, "latin1"))) + 1;
  return {
    reason: `is not UTF-8 in line ${line}, but probably Windows-1252; save it as UTF-8`,
  };
}
