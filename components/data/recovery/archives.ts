import { UsageError } from "#inventory/usage-error";
import { isWithin } from "#inventory/validate/mounts";
import { accessOf } from "#provider/access";
import { shellScripts } from "#provider/shell-file";
import { rows, words } from "#provider/text";
import { parseComment } from "../backups/live/archive-comment";
import {
  backupConstants,
  cephfsCacheVersion,
  divergedStateSeries,
  failedStateSeries,
  isOfHost,
  longestBackupSeconds,
  releaseSeries,
  stateNote,
  stateSeries,
} from "../backups/live/places";
import type { HostBackupPlan } from "../backups/plan";
import { counted, size } from "../../common/units";
import type { DataContext } from "../lifecycle/context";
import { runWatched } from "../lifecycle/watchdog";
import { staleReleaseWarning, staleWarning } from "../../migrations/backups";
import { lockWaitSeconds, openRepository, type Reader, readerVars } from "./readers";

/** The functions of archives.sh. */
export const archiveScript = shellScripts(__dirname, "archives.sh", {
  ...backupConstants,
  LOCK_WAIT: lockWaitSeconds,
  SERIES: stateSeries,
  FAILED_SERIES: failedStateSeries,
  DIVERGED_SERIES: divergedStateSeries,
  NOTE: stateNote,
});

/** One backup of a host. */
export interface Archive {
  /** Borg's archive name. */
  readonly name: string;
  /** When it began, in the host's local time: "2026-11-30 02:13:05". */
  readonly time: string;
}

/** With the host that reads it. */
export type ReadableArchive = Archive & { readonly by: Reader };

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

/** Runs a function of archives.sh. @returns its output */
export async function read(
  by: Reader,
  step: string,
  vars: Readonly<Record<string, string>>,
  context: DataContext,
): Promise<string> {
  const script = { text: archiveScript(step), vars: { ...readerVars(by), ...vars } };
  return (await runWatched(context, accessOf(by.host), "reading the backups", script)).stdout;
}

/**
 * A description for the user who is about to restore a backup, the paths of its own volumes, the
 * volumes in other archives, and the versions that a release ran, if the backup records them.
 */
export async function inspectArchive(archive: ReadableArchive, context: DataContext) {
  const { by } = archive;
  const vars = { archive: archive.name };
  const roots = rows(await read(by, "summarise_archive", vars, context));
  const [count = 0, bytes = 0] = words(roots.pop()).map(Number);
  const comment = await read(by, "print_comment", vars, context);
  const { problem, versions, cacheVersion, parts } = parseComment(comment);
  const mayBeStale =
    context.site.storage !== undefined &&
    archive.name.startsWith(releaseSeries) &&
    cacheVersion < cephfsCacheVersion;
  const files = `${counted(count, "file")} with ${size(bytes)}`;
  const apart = parts.map(({ name }) => name).join(", ");
  const description = [
    apart === ""
      ? `The backup has ${files}.`
      : `The backup has ${apart}${count > 0 ? `, and ${files} in its other volumes` : ""}.`,
    ...(problem ? [`It is not clean: ${problem}.`] : []),
    ...(mayBeStale ? [staleReleaseWarning(versions, by.host.name)] : []),
  ];
  return { description, versions, roots, parts };
}

/** The warning for a path in a host's backup that may be stale. */
export async function stalePathWarnings(
  { readsCephfs }: HostBackupPlan,
  { by, name }: ReadableArchive,
  path: string,
  context: DataContext,
): Promise<string[]> {
  if (!readsCephfs) return [];
  const { mountPoint } = context.site.storage!.filesystem;
  if (!isWithin(path, mountPoint) && !isWithin(mountPoint, path)) return [];
  const version = await read(by, "print_cache_version", { archive: name }, context);
  return Number(version) < cephfsCacheVersion ? [staleWarning] : [];
}

/** A host's backups, oldest first. */
export async function archivesOf(
  plan: HostBackupPlan,
  context: DataContext,
): Promise<ReadableArchive[]> {
  const all = await allArchivesOf(plan, context);
  return all.filter(({ name }) => isOfHost(name));
}

/**
 * All archives in a host's repository, including those of the Pulumi state and of releases.
 * @param isUnlikely whether it is waited for only if its host has traces of a release's backup
 */
export async function allArchivesOf(
  reader: Reader,
  context: DataContext,
  isUnlikely = false,
): Promise<ReadableArchive[]> {
  const [json, by] = await openRepository(
    reader,
    context,
    (vars) => read(reader, "list_archives", vars, context),
    isUnlikely ? (vars) => read(reader, "list_archives_if_traced", vars, context) : undefined,
  );
  return parseArchives(json).map((archive) => ({ ...archive, by }));
}

/**
 * The name of the newest of a host's backups that has a snapshot of the cluster; empty if none has.
 * @param all oldest first
 */
export async function lastWithSnapshot(
  by: Reader,
  all: readonly Pick<Archive, "name">[],
  context: DataContext,
): Promise<string> {
  const archives = all
    .map(({ name }) => name)
    .reverse()
    .join(" ");
  return (await read(by, "find_snapshot", { archives }, context)).trim();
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
