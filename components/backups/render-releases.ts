import { posix } from "node:path";
import { shellScripts } from "../../provider/shell-file";
import { words } from "../../provider/text";
import { packageFiles, runStored } from "../lifecycle/package";
import { stallSeconds } from "../lifecycle/watchdog";
import { folderConstants, foldersScript } from "../volumes/live/folders";
import { borgEnvironment } from "./live/borg";
import {
  backupConstants,
  releaseSettingsPath,
  releasesScriptPath,
  resumeUnit,
} from "./live/places";
import { ReleaseBackupsPlan } from "./plan-releases";
import type { Backups } from "./schema";

/** The additional files of the host that backs up releases, by path. */
export function renderReleaseFiles(
  plan: ReleaseBackupsPlan,
  keep: Backups["keep"],
): Record<string, string> {
  const folder = posix.dirname(releasesScriptPath);
  return {
    ...packageFiles(folder),
    [releaseSettingsPath]: `${JSON.stringify(settingsOf(plan, keep), undefined, 2)}\n`,
    [releasesScriptPath]: borgEnvironment + runStored(folder, `${releaseSettingsPath} "$@"`),
    [`/etc/systemd/system/${resumeUnit}`]: resumeUnitText,
  };
}

/** The class `Settings` of components/lifecycle/croft_lifecycle/settings.py. */
function settingsOf({ by, directory, releases }: ReleaseBackupsPlan, keep: Backups["keep"]) {
  const misplacedScript = shellScripts(__dirname, "../releases/live/misplaced.sh");
  const sizesScript = shellScripts(__dirname, "live/sizes.sh", backupConstants);
  return {
    repository: by.repository,
    node: by.host.name,
    directory,
    keep,
    releases: Object.fromEntries(
      releases.map(({ name, namespace, before, allow, paths, mayBeStateless }) => [
        name,
        { namespace, before, allow, paths, may_be_stateless: mayBeStateless },
      ]),
    ),
    stall_seconds: stallSeconds,
    resume_unit: resumeUnit,
    rsync_options: words(folderConstants.RSYNC_OPTIONS),
    files: {
      home: backupConstants.BACKUP_HOME,
      cache_version: backupConstants.CACHE_VERSION_NOTE,
      cluster_only: backupConstants.CLUSTER_ONLY,
      lock: backupConstants.RELEASES_LOCK,
      problems: backupConstants.PROBLEMS_FOLDER,
      sizes: backupConstants.SIZES_FOLDER,
      stopped: `${backupConstants.BACKUP_HOME}/held`,
    },
    // The backup shares these shell functions with `status`, `move`, `restore` and the backups of hosts.
    scripts: {
      ...Object.fromEntries(
        ["copy_mebibytes", "distrust_recent", "free_mebibytes", "make_folder"].map((name) => [
          name,
          foldersScript(`${name} "$@"`),
        ]),
      ),
      find_misplaced: misplacedScript("folders=$1; find_misplaced 2>/dev/null"),
      note_sizes: sizesScript('note_sizes "$@"'),
    },
  };
}

/** The unit retries until the cluster answers. */
const resumeUnitText = `[Unit]
Description=Start of releases that a backup has left stopped
StartLimitIntervalSec=0

[Service]
ExecStart=/bin/sh ${releasesScriptPath} --resume
Restart=on-failure
RestartSec=15
SuccessExitStatus=143
`;
