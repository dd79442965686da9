import { posix } from "node:path";
import { stringify } from "yaml";
import { type Host, isNode, type Site } from "#inventory/site";
import { shellFile, shellScripts } from "#provider/shell-file";
import { confining } from "../lifecycle/confine";
import {
  alias,
  backupConstants,
  backupScriptPath,
  cacheVersionNote,
  checkScriptPath,
  configuration,
  healScriptPath,
  home,
  knownHosts,
  passphrase,
  releasesScriptPath,
  resumeUnit,
  sizesScriptPath,
  sshConfiguration,
  sshKey,
  unit,
} from "./live/places";
import type { HostBackupPlan } from "./plan";
import type { Backups } from "./schema";

/**
 * Uses sections, which Debian 12's borgmatic requires and later versions still read. Omits
 * `checks`, because 1.5 rejects its frequency; later versions check once a month by default.
 * @see borgmatic/config/schema.yaml of borgmatic 1.5.20, 1.7.7 and 2.1.10
 */
export function renderBorgmatic(
  { repository, folders, exclude, readsCephfs }: HostBackupPlan,
  keep: Backups["keep"],
): string {
  return stringify({
    location: {
      repositories: [repository],
      // The note tells `restore` whether the backup may have stale data.
      source_directories: readsCephfs ? [...folders, cacheVersionNote] : folders,
      exclude_caches: true,
      exclude_patterns: exclude.map((folder) => `pp:${folder}`),
    },
    storage: {
      encryption_passcommand: `cat ${passphrase}`,
      ssh_command: `ssh -F ${sshConfiguration}`,
      compression: "auto,zstd",
      // Somebody may be browsing the repository.
      lock_wait: 600,
      // Otherwise Borg would hang at a prompt once the folder has moved.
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
export function renderSsh({ server }: HostBackupPlan): string {
  return [
    ...(server === undefined
      ? ["Host *"]
      : [
          `Host ${alias}`,
          `  HostName ${server.meshAddress}`,
          `  Port ${server.port}`,
          "  User root",
        ]),
    `  HostKeyAlias ${alias}`,
    `  UserKnownHostsFile ${knownHosts}`,
    "  StrictHostKeyChecking yes",
    `  IdentityFile ${sshKey}`,
    "  IdentitiesOnly yes",
    "  BatchMode yes",
    // Borg itself waits for ever for a backup server that has died.
    "  ConnectTimeout 30",
    "  ServerAliveInterval 30",
    "  ServerAliveCountMax 4",
    "",
  ].join("\n");
}

/** @param hostKey of the server with the repository */
export function renderKnownHosts(hostKey: string): string {
  return `${alias} ${hostKey}\n`;
}

/**
 * What the host's key may do on the backup server.
 * @see sshd(8), "AUTHORIZED_KEYS FILE FORMAT"; borg-serve(1)
 */
export function renderKeyOptions({ meshAddress }: Host, ...folders: readonly string[]): string {
  return `restrict,from="${meshAddress}",${serving(folders)}`;
}

const serving = (folders: readonly string[]) =>
  `command="borg serve ${folders.map((folder) => `--restrict-to-repository ${folder}`).join(" ")}"`;

/**
 * The same for an external server, which sees the router's address. Providers run the command
 * without a shell, in the account's folder, so a path below that is relative. Synology's sshd needs
 * `restrict` first.
 * @returns undefined if the provider restricts each key itself
 */
export function renderExternalKeyOptions(site: Site, { host }: HostBackupPlan): string | undefined {
  const { to } = site.backups!;
  if (!("url" in to)) return undefined;
  // A control plane restores the cluster and the local volumes of a lost node. It has root on all
  // nodes anyway.
  const owners = host.roles.includes("control-plane") ? site.hosts.filter(isNode) : [host];
  const folder = to.url.replace(/^ssh:\/\/[^/]+/, "").replace(/^\/[.~](\/|$)/, "");
  return `restrict,${serving(owners.map(({ name }) => posix.join(folder, name)))}`;
}

/**
 * The script that the unit runs. Borg follows links only on the way to one of its folders, so few
 * hosts need to confine it.
 * @param writable the host's `writableFoldersOn`
 */
export function renderBackupScript(
  { folders }: Pick<HostBackupPlan, "folders">,
  writable: readonly string[],
): string {
  const isInside = (folder: string, outer: string) =>
    outer.split("/").every((name, n) => [folder.split("/")[n], "*"].includes(name)) &&
    folder.split("/").length > outer.split("/").length;
  const paths = folders.filter((folder) => writable.some((outer) => isInside(folder, outer)));
  const confinement = {
    paths,
    writable: writable.filter((outer) => paths.some((path) => isInside(path, outer))),
  };
  return `confined() { ${confining({ ...confinement, may_refuse: false })}"$@"; }
refuse_links() { ${confining(confinement)}true; }
${backupScript}`;
}

const backupScript = shellFile(__dirname, "backup.sh", {
  CHECK_PROGRAM: checkScriptPath,
  CLOCK_PROGRAM: backupConstants.CLOCK_PROGRAM,
  DAMAGE_PATTERN: backupConstants.DAMAGE_PATTERN,
  HEAL_PROGRAM: healScriptPath,
  RELEASES_PROGRAM: releasesScriptPath,
  RENAME_WORKAROUND: backupConstants.RENAME_WORKAROUND,
  SIZES_PROGRAM: sizesScriptPath,
});

/** The script that records the backup's size after the host's files are backed up. */
export const sizesScript = shellScripts(
  __dirname,
  "live/sizes.sh",
  backupConstants,
)("note_host_size");

const borgScript = shellScripts(__dirname, "live/borg.sh", backupConstants);
export const healScript = borgScript('heal_cache "$1"');
export const checkScript = borgScript('check_all_archives "$@"');

export const clockScript = shellScripts(
  __dirname,
  "live/clock.sh",
  backupConstants,
)('settle_clock "$@"');

/**
 * Only the backups of releases have a watchdog. If that of the host's own files hangs, they do not
 * run after it, and the alert `BackupOld` is what reports it.
 */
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
ExecStart=/bin/sh ${backupScriptPath} ${configuration}
`;
}

/**
 * Each host has its own start time, the same every night. A host that was off catches up at boot.
 * @param releases whether the host backs up releases; if so, the timer restarts at boot any that a
 * power cut left stopped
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
