/**
 * The input `mounts` of ReleaseData: the folder behind each mount of each container, for images and
 * charts alike.
 */
import { posix } from "node:path";
import type { Site } from "#inventory/site";
import { isSystemPath } from "../../data/volumes/backup-modes";
import { sharedStorage } from "../../data/volumes/live/folders";
import { type Volume, volumesOf } from "../../data/volumes/model";
import type { ChartContainer } from "../charts/rendering";
import type { Release } from "../schema";
import { dataMountOf, majorOf, presumedMajor } from "../upgrade/postgres/layout";
import { containerKey, type DataVolumes, pgdataMount, type Source, sourceOf } from "./mounts";

/**
 * The location of a claim that Croft does not serve. Nobody can look into it, so it counts as
 * having files.
 */
const foreignStorage = "other storage";

type Mounts = Record<string, Source>;

export function planMounts(site: Site): DataVolumes {
  return Object.fromEntries(site.releases.flatMap((release) => mountsOfRelease(site, release)));
}

/**
 * By "RELEASE/CONTAINER". A chart's have the workload at the end, since two may name a container
 * alike.
 */
export function mountsOfRelease(site: Site, release: Release): [string, Mounts][] {
  const volumes = volumesOf(site, release).filter(({ name }) => !isSystemPath(name));
  const ofImages = (release.programs ?? []).map(({ name }): [string, Mounts] => [
    containerKey(release.name, name),
    declaredMounts(volumes, name),
  ]);
  const ofChart = (release.rendering?.facts?.containers ?? []).map(
    (container): [string, Mounts] => [
      `${containerKey(release.name, container.name)}/${container.workload}`,
      chartMounts(site, release, volumes, container),
    ],
  );
  return [...ofImages, ...ofChart];
}

function placedSource(volume: Volume, readOnly: boolean): Source {
  if (volume.kind === "claim") return sourceOf(volume);
  const host = volume.mountPoint === undefined ? volume.host.name : sharedStorage;
  return { path: volume.folder, host, ...(readOnly && { readOnly }) };
}

function declaredMounts(volumes: readonly Volume[], container: string): Mounts {
  const entries = volumes.flatMap((volume) =>
    volume.mounts
      .filter((mount) => mount.container === container)
      .map(({ mountPath, readOnly }) => [mountPath, placedSource(volume, readOnly)] as const),
  );
  return Object.fromEntries(entries);
}

function chartMounts(
  site: Site,
  { namespace }: Release,
  volumes: readonly Volume[],
  { name, image, pgdata, mounts }: ChartContainer,
): Mounts {
  const paths = volumes.filter(({ kind }) => kind === "path");
  const result = declaredMounts(paths, name);
  // Another release of the namespace may create the claim.
  const claims = site.releases
    .filter((release) => release.namespace === namespace)
    .flatMap((release) => volumesOf(site, release));
  for (const { mountPath, claim, subPath } of mounts) {
    const volume = claims.find((other) => other.kind === "claim" && other.name === claim);
    if (claim === undefined) continue;
    const source = volume
      ? sourceOf(volume)
      : { claim: `${namespace}/${claim}`, host: foreignStorage };
    result[mountPath] = { ...source, ...(subPath && { subPath }) };
  }
  const major = majorOf(image) ?? presumedMajor(image, mounts);
  if (major === undefined && pgdata === undefined) return result;
  const found = dataMountOf(major ?? Infinity, { PGDATA: pgdata }, mounts);
  const source = found?.folder === undefined ? undefined : result[found.mount.mountPath];
  return source ? { ...result, [pgdataMount]: below(source, found!.folder!) } : result;
}

function below(source: Source, folder: string): Source {
  if (folder === "") return source;
  return "claim" in source
    ? { ...source, subPath: posix.join(source.subPath ?? "", folder) }
    : { ...source, path: posix.join(source.path, folder) };
}
