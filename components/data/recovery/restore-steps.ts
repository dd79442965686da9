/** Runs the steps of croft_lifecycle/restore.py. */
import { posix } from "node:path";
import type { Host } from "#inventory/site";
import { accessOf } from "#provider/access";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import { backupConstants, home } from "../backups/live/places";
import { folderConstants, foldersScript } from "../volumes/live/folders";
import { writableFoldersOn } from "../volumes/writable";
import type { DataContext } from "../lifecycle/context";
import { sendPackage } from "../lifecycle/package";
import { runWatched } from "../lifecycle/watchdog";
import type { ReadableArchive } from "./archives";
import type { Selection } from "./contents";
import { lockWaitSeconds } from "./readers";

/** The functions of restore.sh. */
export const restoreScript = shellScripts(__dirname, "restore.sh", {
  ...backupConstants,
  ...folderConstants,
});

/** What the steps of a restore learn about one volume. Each is absent unless it applies. */
export interface Findings {
  /**
   * Its `data` is a symbolic link, or is or contains a mount point, and so cannot be exchanged as a
   * whole.
   */
  readonly isAttached?: boolean;
  /**
   * The disk has no room for all of it twice, so only the files whose content differs are unpacked.
   */
  readonly byContent?: boolean;
  /** The files that the repository cannot give, as paths like `selected`. */
  readonly damaged?: readonly string[];
}

/** What a step returns. */
export interface Outcome extends Findings {
  readonly mebibytes?: number;
  /** The folder with what was replaced, and the script that puts it back. */
  readonly former?: string | undefined;
  readonly undo?: string;
  /** Where a copy from another host goes. */
  readonly target?: { readonly folder: string; readonly writable: readonly string[] };
  /** Whether the unpacked backup is as it was left. */
  readonly isSealed?: boolean;
}

/** What the error of a stall calls them. */
const steps = {
  unpack_all: "unpacking the backup",
  unpack_differences: "unpacking the backup",
  unpack_elsewhere: "unpacking the backup",
  unpack_host_files: "unpacking the backup",
  begin_receiving: "preparing the copy",
  end_receiving: "flushing the copy",
  check_seal: "checking the unpacked backup",
  discard: "removing the unpacked backup",
  catch_up: "comparing the files",
  merge: "exchanging the data",
};

export type RestoreStep = keyof typeof steps;

/** A stopped release does not wait long for a lock. */
const stoppedLockSeconds = 5;

export async function runRestoreStep(
  step: RestoreStep,
  host: Host,
  { by, archive, root, name, selected, isFile }: Omit<Selection, "isLive" | "owner">,
  context: DataContext,
  more: object,
): Promise<Outcome> {
  const mayWait = step.startsWith("unpack");
  const request = JSON.stringify({
    ...{ repository: by.repository, archive, root, selected, label: name + selected, ...more },
    is_file: isFile,
    lock_wait: mayWait ? lockWaitSeconds : stoppedLockSeconds,
    bypasses_lock: by.bypassesLock === true,
    free_mebibytes: foldersScript('free_mebibytes "$1"'),
  });
  const text =
    sendPackage("restore") +
    restoreScript(
      `${mayWait ? "acquire_releases_lock" : "use_borg"}; run_restore ${home}/restores`,
    );
  const vars = { step, request };
  const { stdout } = await runWatched(context, accessOf(host), steps[step], { text, vars });
  return JSON.parse(rows(stdout).at(-1)!) as Outcome;
}

/** Creates `path` on the host that reads the backup. */
export function unpackElsewhere(
  selection: Selection,
  path: string,
  context: DataContext,
): Promise<Findings> {
  const folders = {
    parent: posix.dirname(path),
    data: path,
    writable: writableFoldersOn(context.site, selection.by.host),
  };
  return runRestoreStep("unpack_elsewhere", selection.by.host, selection, context, folders);
}

/**
 * Restores a path of a host's own backup.
 * @param into a folder; by default, the files go to where they were
 */
export function restoreHostFiles(
  { by, name: archive }: ReadableArchive,
  path: string,
  into: string | undefined,
  context: DataContext,
): Promise<Findings> {
  const item = { by, archive, root: path.slice(1), name: path, selected: "", isFile: false };
  return runRestoreStep("unpack_host_files", by.host, item, context, {
    parent: into ?? "",
    writable: writableFoldersOn(context.site, by.host),
  });
}
