/** Paths of the backup configuration on a host. */
export const configuration = "/etc/borgmatic/croft/config.yaml";
export const sshConfiguration = "/etc/borgmatic/croft/ssh_config";
export const sshKey = "/etc/borgmatic/croft/ssh_key";
export const knownHosts = "/etc/borgmatic/croft/known_hosts";
export const passphrase = "/etc/borgmatic/croft/passphrase";

/** Home directory of the backup scripts, with Borg's cache and Croft's status files. */
export const home = "/var/lib/croft/backups";

/**
 * Archive name prefix of the state's backups. It cannot clash with a host's archives, since it is
 * no valid host name.
 */
export const stateSeries = "state@";

/**
 * Likewise after a failed run that has continued the last good state, and after any run that began
 * with another state.
 */
export const failedStateSeries = "state-failed@";
export const divergedStateSeries = "state-diverged@";

/** Whether an archive is a state that restores take. */
export const isUsableState = (archive: string) =>
  [stateSeries, failedStateSeries].some((series) => archive.startsWith(series));

/** Archive name prefix of the releases' backups: "release@wiki@TIME". */
export const releaseSeries = "release@";

/**
 * When the backup of a release was made, in milliseconds since 1970. A second time in its name
 * corrects that of a wrong clock.
 */
export const timeInName = (archive: string) =>
  Date.parse(archive.split("@").findLast((part) => part.endsWith("Z")) ?? "");

/** Whether an archive is a backup of the host's own files. */
export const isOfHost = (archive: string) => !archive.includes("@");

/**
 * Follows the time in the name of the backup before a release's last upgrade, which is not pruned.
 */
export const upgradeSuffix = "@upgrade";

/** Has a note on the drills of each release, on the host that backs up releases. */
export const drillsFolder = `${home}/drills`;

/** Has the time of the last good state in the repository. */
export const stateNote = `${home}/state`;

/**
 * Has the version of Borg's files cache, from the moment when the cache of the version before was
 * discarded.
 */
export const cacheVersionNote = `${home}/cache-version`;

/**
 * That version on a host with the CephFS. Earlier caches, and the backups that were made with them,
 * may have data that ceph-fuse served stale: from its object cache before version 1, and from the
 * page cache in version 1.
 */
export const cephfsCacheVersion = 2;

/** The script that the unit runs. */
export const backupScriptPath = "/usr/local/lib/croft/backup.sh";

/** The script that backs up releases, on one host. */
export const releasesScriptPath = "/usr/local/lib/croft/backup-releases.sh";

/** Its settings. */
export const releaseSettingsPath = "/usr/local/lib/croft/backup-releases.json";

/** Records the size of a backup; on every host. */
export const sizesScriptPath = "/usr/local/lib/croft/backup-sizes.sh";

/** Discards a damaged cache of Borg; on every host. croft_lifecycle/copier.py has this path too. */
export const healScriptPath = "/usr/local/lib/croft/backup-heal.sh";

/**
 * Makes sure that the next backup counts as the newest; on every host. croft_lifecycle/copier.py
 * has this path too.
 */
export const clockScriptPath = "/usr/local/lib/croft/backup-clock.sh";

/**
 * Runs `borg check` with its arguments on the host's repository; on every host. The docs name it
 * for a repair.
 */
export const checkScriptPath = "/usr/local/lib/croft/backup-check.sh";

/** Restarts the releases that a backup left stopped because it failed, was killed or lost power. */
export const resumeUnit = "croft-backup-resume.service";

/** The unit, which its timer starts each night. */
export const unit = "croft-backup.service";

/**
 * The backup server's alias in a host's SSH configuration, so that the repository's URL survives a
 * change of address.
 */
export const alias = "backups";

/** Path of a repository on the backup server. */
export function folderAt(repository: string): string {
  return repository.replace(`ssh://${alias}`, "");
}

/** How long a change of the cluster waits for the backup that precedes it. */
export const backupSeconds = 600;

/** Many files take hours. */
export const longestBackupSeconds = 24 * 60 * 60;

/**
 * Before 1.2.5, as in Debian 12, `borg rename` leaves an archive with an invalid authentication
 * tag, and the archives of releases are renamed when they are complete. Without this, later
 * versions refuse them as damaged, and `borg check --repair` deletes them.
 * @see BORG_WORKAROUNDS in borg(1)
 */
export const renameWorkaround = "ignore_invalid_archive_tam";

/** Constants of borg.sh, for every script that includes it. */
export const backupConstants = {
  BACKUP_HOME: home,
  BACKUP_SECONDS: backupSeconds,
  BACKUP_UNIT: unit,
  CACHE_VERSION_NOTE: cacheVersionNote,
  CLOCK_PROGRAM: clockScriptPath,
  CLOCK_SECONDS: 60,
  CLUSTER_ONLY: "/run/croft-backup-cluster-only",
  DAMAGE_PATTERN:
    "Data integrity error|Object with key.*not found|check, errors found|complete, problems found|Inconsistency detected",
  DRILLS_FOLDER: drillsFolder,
  PASSPHRASE_FILE: passphrase,
  PROBLEMS_FOLDER: `${home}/problems`,
  RELEASES_LOCK: `${home}/releases.lock`,
  RELEASE_SERIES: releaseSeries,
  RENAME_WORKAROUND: renameWorkaround,
  SIZES_FOLDER: `${home}/sizes`,
  SSH_CONFIG: sshConfiguration,
};
