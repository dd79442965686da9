import { shellScripts } from "#provider/shell-file";
import { backupConstants, releasesScriptPath } from "./places";

/** Shell text after which Borg can open the host's repository. */
export const borgEnvironment = shellScripts(__dirname, "borg.sh", backupConstants)("use_borg");

/** The functions of detached.sh. */
export const detachedScript = shellScripts(__dirname, "detached.sh", {
  RELEASES_PROGRAM: releasesScriptPath,
  RUNS_FOLDER: "/run/croft-backup-runs",
});
