import { z } from "zod";
import { shown } from "#inventory/one-line";
import { hostKey, withoutComment } from "#inventory/schema/ssh-key";
import { absolutePath, httpUrl, named, oneOf, text } from "#inventory/schema/texts";
import { section } from "#inventory/sections";
import { sortedEntries } from "#inventory/sorted-entries";

export interface Backups {
  readonly to: Target;
  /** Absolute paths, sorted. "/" is the whole machine. */
  readonly folders: readonly string[];
  /** Files and folders inside those that are left out, sorted. @default absent: none */
  readonly exclude?: readonly string[];
  /** Retention: the number of days, weeks and months whose last backup is kept. */
  readonly keep: { readonly daily: number; readonly weekly: number; readonly monthly: number };
  /** In name order, also those that the inventory does not list. @default absent: none */
  readonly releases?: readonly ReleaseBackup[];
  /** The S3 bucket that gets a copy of the repositories. @default absent: there is no copy */
  readonly copyTo?: z.infer<typeof bucket>;
}

/** A release whose volumes are backed up separately. */
export interface ReleaseBackup {
  readonly name: string;
  /** Shell commands by the name of the container that runs them, in their order. */
  readonly before: Readonly<Record<string, string>>;
  /** For a chart that the inventory does not list, and that may have no volume. */
  readonly mayBeStateless?: true;
  /** Like `before`, for the copy of a drill. @default absent: none */
  readonly check?: Readonly<Record<string, string>>;
  /**
   * By a volume's name, or by its `path`.
   * @default absent: `paused`, and `live` for a `path` that several releases write
   */
  readonly volumes?: Readonly<Record<string, BackupMode>>;
}

const backupMode = oneOf(["paused", "stopped", "live", "none"]);

/**
 * Whether a volume is copied while its writers are paused or stopped, while they run, or not at
 * all.
 */
export type BackupMode = z.infer<typeof backupMode>;

/** Where the backups are. Each host has a repository of its own. */
export type Target = OwnFolder | OthersServer | Repositories;

/** A folder of a managed host; without a host, of the shared filesystem. */
export interface OwnFolder {
  readonly folder: string;
  readonly host?: string;
}

export interface OthersServer {
  /** "ssh://u123@box.example.com/./home" */
  readonly url: string;
  readonly hostKey: string;
}

/** For a hosting provider that assigns each repository's URL itself. */
export interface Repositories {
  /** By host, for every host. Each URL is that of the repository itself. */
  readonly repositories: Readonly<Record<string, OthersServer>>;
}

export const defaults = {
  folders: ["/etc", "/home"],
  keep: { daily: 7, weekly: 4, monthly: 12 },
};

/** @returns undefined if the value is not a folder on the site itself */
export function folderOf(to: string): OwnFolder | undefined {
  const [, host, folder = ""] = /^(?:([^/:]+):)?(\/.*)$/s.exec(to) ?? [];
  if (!absolutePath.safeParse(folder).success) return undefined;
  return host === undefined ? { folder } : { host, folder };
}

export const isUrl = (to: string) => to.startsWith("ssh://");

const sshUrl = /^ssh:\/\/([\w.-]+@)?([\w.-]+|\[[\da-f:]+\])(:\d+)?(\/[\w.~-]+)+$/i;

const place = (known: (value: string) => boolean, instead: string) =>
  text((value) => {
    if (/^ssh:\/\/[^/]*:[^/]*@/.test(value))
      return "has a password, but an inventory holds no secrets; remove the password: hosts log in with their own SSH keys, and need only the server's public key as `hostKey`";
    return known(value)
      ? undefined
      : `${shown(value)} is not a backup destination; write ${instead}`;
  });

const target = place(
  (value) =>
    isUrl(value) ? sshUrl.test(value) : /^[\w.:/-]+$/.test(value) && folderOf(value) !== undefined,
  "a host and a folder, like nas:/srv/backups",
);

const exampleUrl = "ssh://a1b2c3d4@a1b2c3d4.repo.borgbase.com/./repo";
const exampleKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI...";

const repository = z.strictObject({
  url: place((value) => sshUrl.test(value), `a URL like ${exampleUrl}`)
    .describe("URL of the repository, as shown by the hosting provider.")
    .meta({ examples: [exampleUrl] }),
  hostKey: hostKey
    .describe("Public ed25519 host key of the repository's server.")
    .meta({ examples: [exampleKey] }),
});

const source = text((value) =>
  value === "/" ? undefined : absolutePath.safeParse(value).error?.issues[0]?.message,
);

/** Borg strips the blanks at the end of an exclusion, and would then leave out another folder. */
const excluded = text((value) =>
  /[*?]|\s$/.test(value)
    ? `${shown(value)} has a wildcard or ends in a blank; write the plain path of a file or folder, like /home/me/Downloads`
    : absolutePath.safeParse(value).error?.issues[0]?.message,
);

const kept = (what: string, least: number, usual: number) =>
  z
    .int()
    .min(least)
    .max(1000)
    .default(usual)
    .describe(`Number of ${what} whose last backup is kept.`);

const shellCommand = text((value) => {
  if (value.trim() === "") return "is empty; remove this";
  return value.includes("$(secret:")
    ? "would expose a secret in the process list; use one of the container's environment variables instead, like $MARIADB_ROOT_PASSWORD"
    : undefined;
});

const release = z
  .strictObject({
    before: named(shellCommand)
      .optional()
      .describe(
        "Shell commands to run before the backup, by container name, for up to an hour each. They must write into a " +
          "volume. If one fails, the backup is made, but counts as failed.",
      )
      .meta({ examples: [{ db: "mariadb-dump --all-databases >/var/lib/mysql/dump.sql" }] }),
    check: named(shellCommand)
      .optional()
      .describe(
        "Shell commands that must succeed in a [drill](../guides/application-upgrades.md#drills), by container name, within " +
          "an hour each.",
      )
      .meta({ examples: [{ db: "mariadb-check --all-databases" }] }),
    volumes: z
      .record(z.string(), backupMode)
      .optional()
      .describe(
        "[How volumes are copied](../guides/backups.md#large-volumes), by name or `path`: `paused`, `stopped`, `live` or `none`. " +
          "The default is `paused`, `live` for a `path` without a database that several releases write, and `none` for a system folder.",
      )
      .meta({ examples: [{ library: "live", thumbnails: "none" }] }),
  })
  .describe("Backup settings of one release.");

const exampleEndpoint = "https://s3.eu-central-003.backblazeb2.com";
const endpointUrl = httpUrl(exampleEndpoint, { path: true });

const matching = (pattern: RegExp, what: string, example: string) =>
  text((value) =>
    pattern.test(value) ? undefined : `${shown(value)} is not ${what}; write one like ${example}`,
  ).meta({ examples: [example] });

const bucket = z.strictObject({
  endpoint: text((value) => {
    const reason = endpointUrl.safeParse(value).error?.issues[0]?.message;
    if (reason !== undefined || new URL(value).pathname === "/") return reason;
    return `${shown(value)} has a path, but the bucket has a field of its own; write ${new URL(value).origin}`;
  })
    .describe("URL of the S3 server, without the bucket.")
    .meta({ examples: [exampleEndpoint] }),
  bucket: matching(/^[a-z0-9][\w.-]{1,61}[a-z0-9]$/i, "a bucket's name", "my-backups").describe(
    "Name of a bucket that exists. The copy goes into a folder with the site's name.",
  ),
  region: matching(/^[\w-]+$/, "a region", "eu-central-003")
    .optional()
    .describe("Region of the bucket, if its provider names one."),
});

const schema = z
  .strictObject({
    to: target
      .optional()
      .describe(
        "Backup destination: a folder on a host (`nas:/srv/backups`), a folder on the shared filesystem " +
          "(`/srv/home/backups`), or an external server (`ssh://u123@box.example.com/./home`). Path segments may " +
          "contain letters, digits and . _ - only. Required unless `repositories` is set.",
      )
      .meta({ examples: ["nas:/srv/backups"] }),
    hostKey: hostKey
      .optional()
      .describe("Public ed25519 host key of the backup server. Only for an `ssh://` destination.")
      .meta({ examples: [exampleKey] }),
    repositories: named(repository)
      .optional()
      .describe(
        "A repository for every host, in place of `to`, at a provider that assigns their URLs, such as BorgBase.",
      ),
    folders: z
      .array(source)
      .min(1, { error: "is empty; name a folder, or remove it to use the default" })
      .default(defaults.folders)
      .describe(
        "Folders to back up on each host that has them. `/` includes all mounted disks and shares, but no temporary " +
          "files, caches or container images, and is not bootable. Shared files are backed up only once.",
      ),
    exclude: z
      .array(excluded)
      .optional()
      .describe(
        "Paths inside `folders` that the backups of hosts leave out, without wildcards. Name shared files by their " +
          "mount point. The backups of releases are not affected.",
      )
      .meta({ examples: [["/home/me/Downloads"]] }),
    releases: named(release)
      .optional()
      .describe(
        "Settings for the backups of releases, by name. Every release that has a volume is backed up at night and before each " +
          "upgrade, unless it has `allow: [no-backup]`.",
      )
      .meta({ examples: [{ wiki: {} }] }),
    copyTo: bucket
      .optional()
      .describe(
        "An S3 bucket that gets a [daily copy](../guides/backup-copy.md) of the repositories. Only for a `to` in the site, " +
          "on a filesystem with hard links.",
      ),
    keep: z
      .strictObject({
        daily: kept("days", 1, defaults.keep.daily),
        weekly: kept("weeks", 0, defaults.keep.weekly),
        monthly: kept("months", 0, defaults.keep.monthly),
      })
      .prefault({})
      .describe(
        "Retention. Releases also keep all backups of the last two days, and the state those of the last week.",
      ),
  })
  .describe(
    "Encrypted Borg [backups](../guides/backups.md) of every host, which start between 01:00 and 05:00, or at the next boot.",
  );

function targetOf({ to, hostKey = "", repositories = {} }: z.infer<typeof schema>): Target {
  const server = ({ url, hostKey }: OthersServer) => ({ url, hostKey: withoutComment(hostKey) });
  if (to !== undefined) return folderOf(to) ?? server({ url: to, hostKey });
  const each = Object.entries(repositories).map(
    ([host, repository]) => [host, server(repository)] as const,
  );
  return { repositories: Object.fromEntries(each) };
}

export const backupsSection = section(
  "backups",
  schema.optional(),
  (backups): Backups | undefined =>
    backups && {
      to: targetOf(backups),
      folders: [...new Set(backups.folders)].sort(),
      ...(backups.exclude && { exclude: [...new Set(backups.exclude)].sort() }),
      keep: backups.keep,
      ...(backups.copyTo && { copyTo: backups.copyTo }),
      ...(backups.releases && {
        releases: sortedEntries(backups.releases).map(
          ([name, { before = {}, check, volumes }]) => ({
            name,
            before,
            ...(check && { check }),
            ...(volumes && { volumes }),
          }),
        ),
      }),
    },
);

declare module "#inventory/sections" {
  interface Sections {
    backups: typeof backupsSection;
  }
}
