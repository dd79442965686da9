import type { Site } from "#inventory/site";
import type { Alert } from "./alerts-schema";

const retry = "`npx croft status` says why. `systemctl start croft-backup` there makes one now.";

/** The alerts about a site's backups, besides BackupOld, which needs one that has succeeded. */
export function backupAlerts(
  { backups, hosts }: Site,
  backedUp: readonly string[],
): Record<string, Alert> {
  if (backups === undefined) return {};
  const { to } = backups;
  const server = hosts.find(({ name }) => "folder" in to && name === to.host)?.name;
  const up = `up{job="host",instance=~"${backedUp.join("|")}"}`;
  return {
    BackupFailed: {
      expr: "croft_backup_failed == 1 unless croft_backup_repository_damaged == 1",
      for: "0s",
      summary: "The backup of {{ $labels.instance }} has failed",
      description: retry,
    },
    BackupNeverSucceeded: {
      // `for: 2d` would begin anew whenever Prometheus has been off for an hour.
      expr: `${up} == 1 and last_over_time(${up}[1d] offset 2d) unless croft_backup_seconds`,
      for: "5m",
      summary: "{{ $labels.instance }} has never been backed up",
      description: retry,
    },
    BackupRepositoryDamaged: {
      expr: "croft_backup_repository_damaged == 1",
      for: "0s",
      summary: "The backup repository of {{ $labels.instance }} is damaged",
      description:
        "Check the disk with the backups, and follow docs/recovery/repositories.md#a-damaged-repository.",
    },
    ReleaseBackupFailed: {
      // The metric of a removed release stays.
      expr: "time() - max by (release) (croft_release_backup_failed_seconds) < 2 * 86400",
      for: "0s",
      summary: "The backup of the release {{ $labels.release }} has failed",
      description:
        "`npx croft backup --release {{ $labels.release }}` tries again, and says why if it fails.",
    },
    ...(server && {
      BackupHostDown: {
        // HostAway is sent first, but does not say what depends on the host.
        expr: `up{job="host",instance="${server}"} == 0`,
        for: "1h",
        summary: `No backup can be made or restored, since ${server} does not answer`,
        description: `Switch it on. If it is dead, run \`npx croft host replace ${server} USER@ADDRESS\`.`,
      },
    }),
  };
}
