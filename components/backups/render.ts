import { stringify } from "yaml";
import { shellFile, shellScripts } from "../../provider/shell-file";
import type { Host } from "../../inventory/site";
import type { Backups } from "./schema";
import {
  alias,
  backupConstants,
  configuration,
  home,
  knownHosts,
  passphrase,
  program,
  resumeUnit,
  sizesProgram,
  sshConfiguration,
  sshKey,
  unit,
} from "./live/places";
import type { HostBackupPlan } from "./plan";

/**
 * In sections, which Debian 12's borgmatic demands and later ones still read. Without `checks`, whose frequency 1.5
 * refuses: later ones check once a month by themselves.
 * @see borgmatic/config/schema.yaml of borgmatic 1.5.20, 1.7.7 and 2.1.10
 */
export function renderBorgmatic(
  { repository, folders, exclude }: HostBackupPlan,
  keep: Backups["keep"],
): string {
  return stringify({
    location: {
      repositories: [repository],
      source_directories: folders,
      exclude_caches: true,
      exclude_patterns: exclude.map((folder) => `pp:${folder}`),
    },
    storage: {
      encryption_passcommand: `cat ${passphrase}`,
      ssh_command: `ssh -F ${sshConfiguration}`,
      compression: "auto,zstd",
      // Somebody may be looking for a file in it.
      lock_wait: 600,
      // Otherwise Borg asks a question, for ever, when the folder has moved.
      relocated_repo_access_is_ok: true,
    },
    retention: {
      keep_daily: keep.daily,
      keep_weekly: keep.weekly,
      keep_monthly: keep.monthly,
    },
  });
}

/** @see ssh_config(5) */
export function renderSsh({ keeper }: HostBackupPlan): string {
  return [
    ...(keeper === undefined
      ? ["Host *"]
      : [
          `Host ${alias}`,
          `  HostName ${keeper.meshAddress}`,
          `  Port ${keeper.port}`,
          "  User root",
        ]),
    `  HostKeyAlias ${alias}`,
    `  UserKnownHostsFile ${knownHosts}`,
    "  StrictHostKeyChecking yes",
    `  IdentityFile ${sshKey}`,
    "  IdentitiesOnly yes",
    "  BatchMode yes",
    // Borg itself waits for ever for a keeper that has died.
    "  ServerAliveInterval 30",
    "  ServerAliveCountMax 4",
    "",
  ].join("\n");
}

/** @param hostKey of the server with the repository */
export function renderKnownHosts(hostKey: string): string {
  return `${alias} ${hostKey}\n`;
}

/** What the host's key may do at the keeper. @see sshd(8), "AUTHORIZED_KEYS FILE FORMAT"; borg-serve(1) */
export function renderKeyOptions({ meshAddress }: Host, folder: string): string {
  return `restrict,from="${meshAddress}",command="borg serve --restrict-to-repository ${folder}"`;
}

/** The program of the unit. */
export const backupProgram = shellFile(__dirname, "backup.sh", { SIZES_PROGRAM: sizesProgram });

/** What that runs after the backup of the host's files. */
export const sizesScript = shellScripts(
  __dirname,
  "live/sizes.sh",
  backupConstants,
)("note_host_size");

export function renderUnit({ cluster }: Pick<HostBackupPlan, "cluster">): string {
  return `[Unit]
Description=Backup of this host
Wants=network-online.target
After=network-online.target

[Service]
Type=oneshot
Environment=HOME=${home} cluster=${cluster ? "yes" : "no"}
Nice=19
CPUSchedulingPolicy=batch
IOSchedulingClass=idle
ExecStart=/bin/sh ${program} ${configuration}
`;
}

/**
 * Each host has a time of its own, the same every night. A host that was off makes up for it.
 * @param releases whether it backs up any: one that it had stopped when its power failed starts with the timer, at boot
 */
export function renderTimer(releases = false): string {
  return `[Unit]
Description=Nightly backup of this host
${releases ? `Wants=${resumeUnit}\n` : ""}
[Timer]
OnCalendar=*-*-* 01:00
RandomizedDelaySec=4h
FixedRandomDelay=yes
Persistent=yes
Unit=${unit}

[Install]
WantedBy=timers.target
`;
}
