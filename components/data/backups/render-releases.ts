import { posix } from "node:path";
import { shellScripts } from "#provider/shell-file";
import { findUnkeptScript } from "../../kubernetes/live/pods/unkept";
import { packageFiles, runStored } from "../lifecycle/package";
import { stallSeconds } from "../lifecycle/watchdog";
import { foldersScript, sharedStorage } from "../volumes/live/folders";
import type { PathVolume } from "../volumes/model";
import { databaseFolders } from "../volumes/database-folders";
import { borgEnvironment, detachedScript } from "./live/borg";
import {
  backupConstants,
  releaseSettingsPath,
  releasesScriptPath,
  resumeUnit,
} from "./live/places";
import type { ReleaseBackupsPlan } from "./plan-releases";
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

/** The class `Settings` of components/data/lifecycle/croft_lifecycle/settings.py. */
function settingsOf(
  { by, borrowed, directory, releases, writablePaths }: ReleaseBackupsPlan,
  keep: Backups["keep"],
) {
  const sizesScript = shellScripts(__dirname, "live/sizes.sh", backupConstants);
  return {
    repository: by.repository,
    borrowed_repository: borrowed?.repository ?? "",
    server: by.server?.name ?? new URL(by.repository).hostname,
    node: by.host.name,
    directory,
    keep,
    releases: Object.fromEntries(
      releases.map(({ name, namespace, before, allow, paths, mayBeStateless, volumes }) => [
        name,
        {
          namespace,
          before,
          allow,
          paths: Object.fromEntries(paths.map(pathSettings)),
          may_be_stateless: mayBeStateless,
          modes: volumes,
        },
      ]),
    ),
    writable_paths: writablePaths,
    stall_seconds: stallSeconds,
    resume_unit: resumeUnit,
    backup_unit: backupConstants.BACKUP_UNIT,
    checkpoint_seconds: 300,
    database_folders: Object.keys(databaseFolders),
    files: {
      home: backupConstants.BACKUP_HOME,
      cache_version: backupConstants.CACHE_VERSION_NOTE,
      cluster_only: backupConstants.CLUSTER_ONLY,
      lock: backupConstants.RELEASES_LOCK,
      problems: backupConstants.PROBLEMS_FOLDER,
      sizes: backupConstants.SIZES_FOLDER,
      stopped: `${backupConstants.BACKUP_HOME}/held`,
      downtime: `${backupConstants.BACKUP_HOME}/downtime`,
      unfinished: `${backupConstants.BACKUP_HOME}/unfinished`,
    },
    // The backup shares these shell functions with `status`, `move`, `restore` and the backups of
    // hosts.
    scripts: {
      make_folder: foldersScript('make_folder "$1"'),
      start_backup: detachedScript("release=$1; start_backup"),
      use_borg: borgEnvironment,
      find_unkept: `request=$1\n${findUnkeptScript}`,
      note_sizes: sizesScript('note_sizes "$@"'),
    },
  };
}

const pathSettings = ({ name, location, coverage, excluded }: PathVolume) =>
  [name, { node: location === sharedStorage ? null : location, mode: coverage, excluded }] as const;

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
