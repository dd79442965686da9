import { UsageError } from "../../../inventory/usage-error";
import { isWithin } from "../../../inventory/validate/mounts";
import { accessOf } from "../../../provider/access";
import { shellScripts } from "../../../provider/shell-file";
import type { ArchivedVolume } from "../../backups/live/archive-comment";
import { parseComment } from "../../backups/live/archive-comment";
import {
  backupConstants,
  cephfsCacheVersion,
  longestBackupSeconds,
  releaseSeries,
  stateNote,
  stateSeries,
} from "../../backups/live/places";
import type { HostBackupPlan } from "../../backups/plan";
import type { Versions } from "../../releases/upgrade/versions";
import { counted, size } from "../../units";
import type { DataContext } from "../context";
import { runWatched, stallSeconds } from "../watchdog";

/** How long Borg waits for its lock. This is less than the watchdog's timeout, so that the error names the lock. */
export const lockWaitSeconds = stallSeconds - 60;

/** A repository, and a host that can open it. */
export type Reader = Pick<HostBackupPlan, "host" | "repository">;

/** The functions of archives.sh. */
export const archiveScript = shellScripts(__dirname, "archives.sh", {
  ...backupConstants,
  LOCK_WAIT: lockWaitSeconds,
  SERIES: stateSeries,
  NOTE: stateNote,
});

/** One backup of a host. */
export interface Archive {
  /** Borg's archive name. */
  readonly name: string;
  /** When it began, in the host's local time: "2026-11-30 02:13:05". */
  readonly time: string;
}

/** @param json output of `borg list --json`, oldest first */
export function parseArchives(json: string): Archive[] {
  const { archives } = JSON.parse(json) as { archives: { name: string; start: string }[] };
  return archives.map(({ name, start }) => ({ name, time: start.replace("T", " ").slice(0, 19) }));
}

/** The newest archive whose time starts with `at`; undefined if there is none. */
export function lastOf<One extends Archive>(archives: readonly One[], at = ""): One | undefined {
  return archives.filter(({ time }) => time.startsWith(at.replace("T", " "))).at(-1);
}

export const TIMEOUT_SECONDS = longestBackupSeconds;

/** Describes a backup in one or two lines, for the user who is about to restore it. */
export async function describeArchive(
  plan: Reader,
  archive: Archive,
  context: DataContext,
): Promise<string[]> {
  return (await inspectArchive(plan, archive, context)).description;
}

export async function archiveInfo(
  { host, repository }: Reader,
  archive: string,
  context: DataContext,
): Promise<ArchiveInfo["archives"][0]> {
  const script = { text: archiveScript("describe_archive"), vars: { repository, archive } };
  const { stdout } = await runWatched(context, accessOf(host), "reading the backup", script);
  return (JSON.parse(stdout) as ArchiveInfo).archives[0];
}

/** That description, the volumes in other archives, and the versions that a release ran, if the backup records them. */
export async function inspectArchive(
  reader: Reader,
  archive: Archive,
  context: DataContext,
): Promise<{ description: string[]; versions: Versions; parts: ArchivedVolume[] }> {
  const { host } = reader;
  const { stats, comment } = await archiveInfo(reader, archive.name, context);
  const { problem, versions, cacheVersion, parts } = parseComment(comment);
  const mayBeStale =
    context.site.storage !== undefined &&
    archive.name.startsWith(releaseSeries) &&
    cacheVersion < cephfsCacheVersion;
  // Croft 0.1.0 recorded no versions. It read through ceph-fuse's object cache, which misses what was written with O_DIRECT.
  const warning =
    Object.keys(versions).length === 0
      ? `Croft 0.1.0 has made it, so it may be corrupt if it has a database that ran on ${host.name}.`
      : staleWarning;
  const files = `${counted(stats.nfiles, "file")} with ${size(stats.original_size)}`;
  const apart = parts.map(({ name }) => name).join(", ");
  const description = [
    apart === ""
      ? `The backup has ${files}.`
      : `The backup has ${apart}${stats.nfiles > 0 ? `, and ${files} in its other volumes` : ""}.`,
    ...(problem ? [`It is not clean: ${problem}.`] : []),
    ...(mayBeStale ? [warning] : []),
  ];
  return { description, versions, parts };
}

const staleWarning =
  "It is older than this site's present CephFS mount options, so it may have stale data in files that were changed in place on " +
  'the CephFS, such as databases. See "From 0.2.0" in docs/upgrading.md.';

/** That warning for a path in a host's backup, if it applies. */
export async function stalePathWarnings(
  { host, repository, readsCephfs }: HostBackupPlan,
  archive: Archive,
  path: string,
  { session, site }: DataContext,
): Promise<string[]> {
  if (!readsCephfs) return [];
  const { mountPoint } = site.storage!.filesystem;
  if (!isWithin(path, mountPoint) && !isWithin(mountPoint, path)) return [];
  const { stdout } = await session.run(
    accessOf(host),
    { text: archiveScript("print_cache_version"), vars: { repository, archive: archive.name } },
    { timeoutSeconds: TIMEOUT_SECONDS },
  );
  return Number(stdout) < cephfsCacheVersion ? [staleWarning] : [];
}

/** Output of `borg info --json`. */
interface ArchiveInfo {
  readonly archives: readonly [
    {
      readonly comment?: string;
      readonly stats: { readonly nfiles: number; readonly original_size: number };
    },
  ];
}

/** A host's backups, oldest first. */
export async function archivesOf(plan: HostBackupPlan, context: DataContext): Promise<Archive[]> {
  const all = await allArchivesOf(plan, context);
  return all.filter(({ name }) => !name.startsWith(stateSeries) && !name.startsWith(releaseSeries));
}

/** All archives in a host's repository, including those of the Pulumi state and of releases. */
export async function allArchivesOf(
  { host, repository }: Reader,
  context: DataContext,
  step: "list_archives" | "list_archives_if_free" = "list_archives",
): Promise<Archive[]> {
  const script = { text: archiveScript(step), vars: { repository } };
  const { stdout } = await runWatched(context, accessOf(host), "listing the backups", script);
  return parseArchives(stdout);
}

/** The newest archive whose time starts with `at`. @throws UsageError if there is none */
export function chosen<One extends Archive>(
  host: string,
  archives: readonly One[],
  at?: string,
): One {
  const archive = lastOf(archives, at);
  if (archive !== undefined) return archive;
  const times = archives.map(({ time }) => time);
  const there = times.length === 0 ? "there is none yet" : `there are ${times.join(", ")}`;
  throw new UsageError(`${host} has no backup${at === undefined ? "" : ` of ${at}`}; ${there}`);
}
