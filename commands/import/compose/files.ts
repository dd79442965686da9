import { existsSync, readdirSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { readText, TextFileError } from "#inventory/text-file";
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

export const readFromDisk: ReadPath = (written) => {
  const path = written.replace(/^~(?=\/)/, homedir);
  if (!existsSync(path)) return undefined;
  const isFolder = statSync(path).isDirectory();
  try {
    if (isFolder) return { isFolder, entries: readdirSync(path).sort() };
    // Compose files name it to say that there is no env file.
    if (path === "/dev/null") return { isFolder, text: "" };
    return { isFolder, text: readText(path) };
  } catch (error) {
    // Files that a container wrote are often readable only by root.
    const reason =
      error instanceof TextFileError ? error.reason : "cannot be read; check its permissions";
    return { isFolder, reason };
  }
};
