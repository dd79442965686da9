/** Which release backs up a `path`, and how, if the inventory does not say. */
import type { Site } from "#inventory/site";
import { isWithin } from "#inventory/validate/mounts";
import {
  backupOf,
  type Coverage,
  declaredMode,
  isInFolders,
  isSystemPath,
  isWithRelease,
} from "./backup-modes";
import { localDirectory } from "./live/local-disk";
import { volumesDirectory } from "./plan";
import type { PathVolume } from "./model";

/** A `path` that its release writes to, and that is an application's. */
export const holdsData = ({ name, mounts }: PathVolume) =>
  !isSystemPath(name) && mounts.some(({ readOnly }) => !readOnly);

const isInside = (inner: PathVolume, outer: PathVolume) =>
  inner.location === outer.location &&
  inner.name !== outer.name &&
  isWithin(inner.name, outer.name);

const isSameFolder = (path: PathVolume, other: PathVolume) =>
  path.location === other.location && path.name === other.name;

/** Croft's own folders in a `path`, such as those that a file manager sees in /srv. */
function ownFoldersIn(site: Site, { name }: PathVolume): string[] {
  const to = site.backups?.to;
  const repositories = to && "folder" in to ? [to.folder] : [];
  return [localDirectory, volumesDirectory(site), ...repositories].filter(
    (folder) => folder !== name && isWithin(folder, name),
  );
}

/**
 * @param written all paths of the site that hold data
 * @returns undefined if its own release does not decide that
 */
function defaultMode(
  site: Site,
  path: PathVolume,
  written: readonly PathVolume[],
): Coverage | undefined {
  const sharers = written.filter((other) => isSameFolder(path, other));
  const chosen = sharers.flatMap(
    ({ release, name }) => declaredMode(site, release.name, name) ?? [],
  );
  if (chosen.some((mode) => mode === "paused" || mode === "stopped")) return undefined;
  if (chosen.length > 0 && !path.isDatabase) return chosen.includes("live") ? undefined : "none";
  const candidates = sharers
    .filter(({ release }) => backupOf(site, release.name))
    .sort((first, second) => (first.release.name < second.release.name ? -1 : 1));
  const owner = candidates.find(({ isDatabase }) => isDatabase) ?? candidates[0];
  if (owner !== path) return undefined;
  const hasOtherWriters =
    sharers.length > 1 ||
    written.some((other) => other.release !== path.release && isInside(other, path)) ||
    ownFoldersIn(site, path).length > 0;
  return hasOtherWriters && !sharers.some(({ isDatabase }) => isDatabase) ? "live" : "paused";
}

/**
 * What a `live` copy leaves out: databases, and whatever else has a consistent backup of its own.
 */
function excludedFrom(site: Site, outer: PathVolume, all: readonly PathVolume[]): string[] {
  if (outer.coverage !== "live") return [];
  const quiesced = all.filter(
    ({ isDatabase, coverage }) => isDatabase || coverage === "paused" || coverage === "stopped",
  );
  const inner = quiesced.filter((path) => isInside(path, outer)).map(({ name }) => name);
  return [...new Set([...ownFoldersIn(site, outer), ...inner])].sort();
}

/**
 * Gives each `path` its coverage.
 * @param isCopied whether a release's backup means this one by its name: it has a `path` on one
 * node only
 */
export function withPathCoverage(
  site: Site,
  paths: readonly PathVolume[],
  isCopied: (path: PathVolume) => boolean,
): PathVolume[] {
  const written = paths.filter(holdsData).filter(isCopied);
  const chosen = paths.map((path): PathVolume => {
    const declared = declaredMode(site, path.release.name, path.name);
    const usual = written.includes(path) ? defaultMode(site, path, written) : undefined;
    const mode = isCopied(path) || declared === "none" ? (declared ?? usual) : undefined;
    return { ...path, coverage: mode ?? "uncovered", isDefault: declared === undefined };
  });
  const withExclusions = chosen.map((path) => ({
    ...path,
    excluded: excludedFrom(site, path, chosen),
  }));
  const saved = withExclusions.filter(({ coverage }) => isWithRelease(coverage));
  const encloses = (outer: PathVolume, path: PathVolume) =>
    outer !== path &&
    (isSameFolder(path, outer) || isInside(path, outer)) &&
    !outer.excluded.some((folder) => isWithin(path.name, folder));
  // A second copy of the same kind would add nothing.
  const isRedundant = (path: PathVolume) =>
    path.isDefault &&
    saved.some(
      (outer) =>
        encloses(outer, path) &&
        isInside(path, outer) &&
        (path.coverage === "live" || outer.release === path.release),
    );
  return withExclusions.map((path) => {
    if (saved.includes(path) && !isRedundant(path)) return path;
    const isEnclosed =
      saved.some((outer) => encloses(outer, path)) || isInFolders(site, path.folder, path.name);
    return isEnclosed ? { ...path, coverage: "folder" } : path;
  });
}
