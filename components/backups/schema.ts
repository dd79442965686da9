import { z } from "zod";
import { shown } from "../../inventory/one-line";
import { hostKey, withoutComment } from "../../inventory/schema/ssh-key";
import { absolutePath, named, text } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { sortedEntries } from "../../inventory/sorted-entries";

export interface Backups {
  readonly to: Target;
  /** Absolute paths, sorted. "/" is the whole machine. */
  readonly folders: readonly string[];
  /** How many of the newest are kept, one of each day, week and month. */
  readonly keep: { readonly daily: number; readonly weekly: number; readonly monthly: number };
  /** In name order. @default absent: none has backups of its own */
  readonly releases?: readonly ReleaseBackup[];
}

/** A release whose volumes have backups of their own. */
export interface ReleaseBackup {
  readonly name: string;
  /** Shell commands by the name of the container that runs them, in their order. */
  readonly before: Readonly<Record<string, string>>;
}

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

/** At a provider that names each repository itself. */
export interface Repositories {
  /** By host, for every host. Each URL is that of the repository itself. */
  readonly repositories: Readonly<Record<string, OthersServer>>;
}

export const defaults = {
  folders: ["/etc", "/home"],
  keep: { daily: 7, weekly: 4, monthly: 12 },
};

/** @returns undefined for a text that names no folder of the site's own */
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
      return "has a password, but an inventory holds no secrets; remove the password: hosts log in with keys of their own, and need only the server's as `hostKey`";
    return known(value) ? undefined : `${shown(value)} is no place for backups; write ${instead}`;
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
    .describe("URL of the repository, as its provider shows it.")
    .meta({ examples: [exampleUrl] }),
  hostKey: hostKey
    .describe("Public ed25519 host key of its server.")
    .meta({ examples: [exampleKey] }),
});

const source = text((value) =>
  value === "/" ? undefined : absolutePath.safeParse(value).error?.issues[0]?.message,
);

const kept = (what: string, least: number, usual: number) =>
  z
    .int()
    .min(least)
    .max(1000)
    .optional()
    .describe(`How many ${what} to keep the last backup of.`)
    .meta({ default: usual });

const shellCommand = text((value) => {
  if (value.trim() === "") return "is empty; remove this";
  return value.includes("$(secret:")
    ? "would show a password in the list of processes; name a variable of the program's environment in its place, like $MARIADB_ROOT_PASSWORD"
    : undefined;
});

const release = z
  .strictObject({
    before: named(shellCommand)
      .optional()
      .describe(
        "Shell commands that run first, by the name of their program, or of a chart's container. What they write into a volume is in the backup. If one fails, the backup counts as failed.",
      )
      .meta({ examples: [{ db: "mariadb-dump --all-databases >/var/lib/mysql/dump.sql" }] }),
  })
  .describe("The backups of one release; `{}` if nothing has to run before them.");

const words = z
  .strictObject({
    to: target
      .optional()
      .describe(
        "Where they go: a folder of a host (`nas:/srv/backups`), a folder of the shared filesystem (`/srv/home/backups`), or somebody else's server (`ssh://u123@box.example.com/./home`). Letters, digits and . _ - between the slashes. Each host gets a repository of its own in it. Required unless there are `repositories`.",
      )
      .meta({ examples: ["nas:/srv/backups"] }),
    hostKey: hostKey
      .optional()
      .describe("Public ed25519 host key of the server, for `ssh://` only.")
      .meta({ examples: [exampleKey] }),
    repositories: named(repository)
      .optional()
      .describe(
        "In place of `to`, for a provider that names each repository itself, like BorgBase: one for every host, by the host's name.",
      ),
    folders: z
      .array(source)
      .min(1, { error: "is empty; name a folder, or remove it to use the default" })
      .optional()
      .describe(
        "What is backed up of each host; `/` is the whole machine. A host may lack some of them. What is on the shared filesystem is backed up once.",
      )
      .meta({ default: defaults.folders }),
    releases: named(release)
      .optional()
      .describe(
        "Releases whose volumes get backups of their own, by name. Each stops for a moment in the night, so that a database comes back whole.",
      )
      .meta({ examples: [{ wiki: {} }] }),
    keep: z
      .strictObject({
        daily: kept("days", 1, defaults.keep.daily),
        weekly: kept("weeks", 0, defaults.keep.weekly),
        monthly: kept("months", 0, defaults.keep.monthly),
      })
      .optional()
      .describe("How long backups are kept."),
  })
  .describe(
    "Encrypted backups of every host, each night. They need a passphrase ([backups.md](backups.md)).",
  );

function targetOf({ to, hostKey = "", repositories = {} }: z.infer<typeof words>): Target {
  const server = ({ url, hostKey }: OthersServer) => ({ url, hostKey: withoutComment(hostKey) });
  if (to !== undefined) return folderOf(to) ?? server({ url: to, hostKey });
  const each = Object.entries(repositories).map(([host, one]) => [host, server(one)] as const);
  return { repositories: Object.fromEntries(each) };
}

export const backupsSection = section(
  words.optional(),
  (backups): Backups | undefined =>
    backups && {
      to: targetOf(backups),
      folders: [...new Set(backups.folders ?? defaults.folders)].sort(),
      keep: {
        daily: backups.keep?.daily ?? defaults.keep.daily,
        weekly: backups.keep?.weekly ?? defaults.keep.weekly,
        monthly: backups.keep?.monthly ?? defaults.keep.monthly,
      },
      ...(backups.releases && {
        releases: sortedEntries(backups.releases).map(([name, { before = {} }]) => ({
          name,
          before,
        })),
      }),
    },
);
