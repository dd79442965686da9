/** Where a host has what its backups need. */
export const configuration = "/etc/borgmatic/croft/config.yaml";
export const sshConfiguration = "/etc/borgmatic/croft/ssh_config";
export const sshKey = "/etc/borgmatic/croft/ssh_key";
export const knownHosts = "/etc/borgmatic/croft/known_hosts";
export const passphrase = "/etc/borgmatic/croft/passphrase";

/** Home folder of the programs that make the backups: Borg's cache, and what Croft notes. */
export const home = "/var/lib/croft/backups";

/** Beginning of the names of the state's backups. No host's begin like this, since no host has such a name. */
export const stateSeries = "state@";

/** Beginning of the names of releases' backups: "release@wiki@TIME". */
export const releaseSeries = "release@";

/** Which `up` the last backup of the state was made after. */
export const stateNote = `${home}/state`;

/** What the unit runs. */
export const program = "/usr/local/lib/croft/backup.sh";

/** What backs up releases, on one host. */
export const releasesProgram = "/usr/local/lib/croft/backup-releases.sh";

/** Records the size of a backup; on every host. */
export const sizesProgram = "/usr/local/lib/croft/backup-sizes.sh";

/** Starts what a backup has stopped, if that has failed, was killed, or has lost its power. */
export const resumeUnit = "croft-backup-resume.service";

/** The unit, which its timer starts each night. */
export const unit = "croft-backup.service";

/** What a host's SSH configuration calls the keeper. The repository keeps its name if the keeper's address changes. */
export const alias = "backups";

/** Path of a repository on its keeper. */
export function folderAt(repository: string): string {
  return repository.replace(`ssh://${alias}`, "");
}

/** How long a change of the cluster waits for it. */
export const backupSeconds = 600;

/** Many files take hours. */
export const longestBackupSeconds = 24 * 60 * 60;

/** Constants of borg.sh, for every script that includes it. */
export const backupConstants = {
  BACKUP_HOME: home,
  BACKUP_SECONDS: backupSeconds,
  BACKUP_UNIT: unit,
  CLUSTER_ONLY: "/run/croft-backup-cluster-only",
  PASSPHRASE_FILE: passphrase,
  PROBLEMS_FOLDER: `${home}/problems`,
  RELEASES_LOCK: `${home}/releases.lock`,
  RELEASE_SERIES: releaseSeries,
  RESUME_UNIT: resumeUnit,
  SIZES_FOLDER: `${home}/sizes`,
  SSH_CONFIG: sshConfiguration,
};
