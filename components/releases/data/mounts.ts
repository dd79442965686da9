/**
 * The flat format in which `ReleaseData` keeps the volumes of the last run. Only this module knows
 * what its keys mean.
 */
import { posix } from "node:path";
import type { Site } from "#inventory/site";
import { sortedEntries } from "#inventory/sorted-entries";
import { type Location, sharedStorage } from "../../data/volumes/live/folders";
import { localFolder, parseLocation } from "../../data/volumes/live/local-disk";
import { isClaim, type Volume, volumesOf } from "../../data/volumes/model";
import type { Container } from "../containers/containers";
import type { Release } from "../schema";
import { fullName, mentionsIn, secretSettings, seedSetting } from "../secrets/secrets";

/**
 * A claim as "NAMESPACE/NAME", with its location as `host` if it is local; or a folder of a host.
 * Only the input `mounts` has a `subPath`, the `host` of a folder, and folders that are only read.
 */
export type Source =
  | { readonly claim: string; readonly host?: string; readonly subPath?: string }
  | { readonly path: string; readonly host?: Location; readonly readOnly?: true };

/**
 * Stands in the place of a mount path for the folder in which a chart's PostgreSQL looks for its
 * data.
 */
export const pgdataMount = "PGDATA";

export const isPgdata = ({ mountPath }: { readonly mountPath: string }) =>
  mountPath === pgdataMount;

/**
 * What each container keeps its data in, by "RELEASE/CONTAINER" and by mount path. The containers
 * of a chart are unknown, so it has the key "RELEASE", its rendered claims by name, and with
 * secrets the claim "NAMESPACE/*".
 */
export type DataVolumes = Readonly<Record<string, Readonly<Record<string, Source>>>>;

/** By the same keys, a digest of each secret that it gets, by the secret's full name. */
export type SecretDigests = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** A container that can have data. */
export interface DataUser {
  readonly key: string;
  readonly release: Release;
  readonly volumes: Readonly<Record<string, Source>>;
  /** Full names. */
  readonly secrets: readonly string[];
}

export const containerKey = (release: string, container: string) => `${release}/${container}`;

/** @returns no container for a chart */
export function parseKey(key: string): { release: string; container: string | undefined } {
  const [release = "", container] = key.split("/");
  return { release, container };
}

/** What stands for the unknown claims of a chart in the namespace of this claim. */
export const wholeNamespaceOf = (claim: string) => `${claim.split("/")[0]}/*`;

export const isWholeNamespace = (claim: string) => claim === wholeNamespaceOf(claim);

/** The claim or the folder. */
export const placeOf = (source: Source) => ("claim" in source ? source.claim : source.path);

export const locationOfClaim = ({ host }: { readonly host?: string }): Location =>
  host ?? sharedStorage;

/** Without a host unless the volume is local. @param directory that of the shared claims */
export function dataFolderOf(source: Source, directory: string): { host?: string; folder: string } {
  const location = locationOfClaim(source);
  const { host, disk } = parseLocation(location);
  const onHost = location === sharedStorage ? {} : { host };
  if ("path" in source) return { ...onHost, folder: source.path };
  const data =
    location === sharedStorage
      ? `${directory}/${source.claim}/data`
      : localFolder(source.claim, disk);
  return { ...onHost, folder: posix.join(data, source.subPath ?? "") };
}

/** All containers of releases from images, and the charts that have secrets or claims. */
export function planDataUsers(site: Site): DataUser[] {
  return site.releases.flatMap((release) => {
    const volumes = volumesOf(site, release);
    if (release.programs === undefined) return chartAsUser(release, volumes) ?? [];
    return release.programs.map((container) => containerAsUser(release, container, volumes));
  });
}

/**
 * Those of a container's secrets that come from the seed, if it has data that may depend on them.
 */
export function generatedSecretsOf({ releases }: Site, { volumes, secrets }: DataUser): string[] {
  const settings = secretSettings(releases);
  const hasData = Object.keys(volumes).length > 0;
  return secrets.filter((name) => hasData && settings.get(name) === seedSetting);
}

function chartAsUser(release: Release, own: readonly Volume[]): DataUser | undefined {
  const { name, namespace, values } = release;
  const secrets = fullNames(release, [
    ...Object.keys(release.secrets ?? {}),
    ...mentionsIn(values),
  ]);
  const volumes: Record<string, Source> = {};
  if (secrets.length > 0) volumes["*"] = { claim: wholeNamespaceOf(namespace) };
  for (const volume of own.filter(isClaim)) volumes[volume.claim] = sourceOf(volume);
  return Object.keys(volumes).length === 0 ? undefined : { key: name, release, volumes, secrets };
}

function containerAsUser(release: Release, container: Container, own: readonly Volume[]): DataUser {
  const volumes: Record<string, Source> = {};
  for (const volume of own)
    for (const mount of volume.mounts) {
      const holdsData = isClaim(volume) || !mount.readOnly;
      if (mount.container === container.name && holdsData)
        volumes[mount.mountPath] = sourceOf(volume);
    }
  const secrets = fullNames(release, mentionsIn([container.environment, container.files]));
  return { key: containerKey(release.name, container.name), release, volumes, secrets };
}

const fullNames = (release: Release, secrets: readonly string[]) =>
  [...new Set(secrets.map((secret) => fullName(release.name, secret)))].sort();

export function sourceOf(volume: Volume): Source {
  if (volume.kind === "path") return { path: volume.name };
  const { claim, location } = volume;
  return { claim, ...(location !== sharedStorage && { host: location }) };
}

/** A volume as one container mounts it, in the state or in the next declaration. */
export interface StoredMount {
  readonly key: string;
  readonly release: string;
  /** Undefined for a chart. */
  readonly container: string | undefined;
  readonly mountPath: string;
  readonly source: Source;
}

export const storedMounts = (volumes: DataVolumes): StoredMount[] =>
  sortedEntries(volumes).flatMap(([key, mounts]) =>
    sortedEntries(mounts).map(([mountPath, source]) => ({
      key,
      ...parseKey(key),
      mountPath,
      source,
    })),
  );

/** A claim as one container mounts it. */
export interface ClaimMount {
  readonly key: string;
  readonly release: string;
  /** Undefined for a chart. */
  readonly container: string | undefined;
  readonly mountPath: string;
  readonly claim: string;
  readonly location: Location;
}

export function claimMounts(volumes: DataVolumes): ClaimMount[] {
  return storedMounts(volumes).flatMap(({ source, ...mount }) =>
    "claim" in source ? { ...mount, claim: source.claim, location: locationOfClaim(source) } : [],
  );
}

/** The releases that have an entry. */
export const releasesIn = (volumes: DataVolumes): string[] =>
  Object.keys(volumes).map((key) => parseKey(key).release);
