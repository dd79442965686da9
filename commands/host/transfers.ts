/**
 * Which folders a new machine needs. Their sources are from the state, and their destinations from
 * the inventory; pure.
 */
import { posix } from "node:path";
import { layerData } from "../../components/data/recovery/layer-data";
import { isBackedUp } from "../../components/data/volumes/backup-modes";
import { type Location, sharedStorage } from "../../components/data/volumes/live/folders";
import { parseLocation } from "../../components/data/volumes/live/local-disk";
import {
  isWritten,
  type Volume,
  volumeNamed,
  volumesOf,
} from "../../components/data/volumes/model";
import { placeAt } from "../../components/data/volumes/places";
import { planVolumes } from "../../components/data/volumes/plan";
import {
  claimMounts,
  containerKey,
  type DataVolumes,
  storedMounts,
} from "../../components/releases/data/mounts";
import { arrivals } from "../../components/releases/data/relocations";
import type { Release } from "../../components/releases/schema";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { isWithin } from "../../inventory/validate/mounts";

/** A folder on the own disk of a new machine. */
export interface HostFolder {
  readonly host: string;
  readonly folder: string;
  /** Where the former machine has it. @default absent: in the same place */
  readonly source?: string;
  /** The name of the claim whose `data` it is. @default absent: it is another folder */
  readonly claim?: string;
}

/** One with the data of a release. */
export interface HostVolume extends HostFolder {
  readonly release: string;
  /** The name of a claim, or a `path`. Or else `allClaims`. */
  readonly name: string;
  /** The `path` that the state and the backups have for it. @default absent: the same */
  readonly formerName?: string;
  /** No run has created it yet. @default absent: one has */
  readonly isNew?: true;
  /** Its source is unusable, and the owner wants no backup of it. @default absent */
  readonly startsEmpty?: true;
}

/**
 * `optional` folders are copied only if nothing is in the way, since no declared release has its
 * data in them.
 */
export type Transfer =
  | (HostVolume & { readonly kind: "volume" })
  | (HostFolder & { readonly kind: "backups" | "nfs" | "optional" });

/** Stands for the shared claims of a chart, whose names only the cluster and the backups know. */
export const allClaims = "its claims";

export const labelOf = ({ host, folder }: HostFolder) => `${host}:${folder}`;

export const sourceOf = ({ source, folder }: HostFolder) => source ?? folder;

/** As in the backups. */
export const archivedName = ({ formerName, name }: HostVolume) => formerName ?? name;

/** Whether a copy of the outer folder brings the inner one to its place. They may be the same. */
export const isCopiedWith = (inner: HostFolder, outer: HostFolder) =>
  inner.host === outer.host &&
  isWithin(inner.folder, outer.folder) &&
  sourceOf(inner) === sourceOf(outer) + inner.folder.slice(outer.folder.length);

/** Whether a `path` belongs to the machine or to Croft's layers, and not to the application. */
export const isOfSystem = (path: string, isWritable: boolean) =>
  /^\/(dev|proc|run|sys|var\/run|)(\/|$)/.test(path) ||
  (!isWritable &&
    (/^\/(boot|lib|usr|var\/log)(\/|$)/.test(path) ||
      /^\/etc\/(borgmatic|ceph|cni|containerd|croft|kubernetes|localtime|timezone|tinc|wireguard)(\/|$)/.test(
        path,
      )));

/** Whether the model has a volume as an application's data. */
export const isData = (volume: Volume) =>
  volume.kind === "claim" || !isOfSystem(volume.name, isWritten(volume));

/** Whether the inventory has a volume in a backup, so that it should have one. */
export function isConfiguredForBackup(site: Site, { release, name }: HostVolume): boolean {
  if (name === allClaims)
    return (
      site.backups?.releases?.some(
        (backedUp) => backedUp.name === release && !backedUp.mayBeStateless,
      ) ?? false
    );
  return isBackedUp(volumeNamed(site, { name: release }, name)?.coverage ?? "none");
}

/**
 * The declared data on these hosts' own disks, and so neither on Ceph nor on a NAS.
 * @param stored the volumes in the state
 * @param formerBackups the folder of `backups.to` in the state
 */
export function planTransfers(
  site: Site,
  names: readonly string[],
  stored: DataVolumes,
  formerBackups?: string,
): Transfer[] {
  const volumes = site.releases
    .flatMap((release) => hostVolumesOf(site, release, stored))
    .map((volume): Transfer => ({ ...volume, kind: "volume" }));
  const ofLayers = layerData(site).flatMap(({ layer, host, folder }): Transfer[] => {
    const place = { host: host.name, folder };
    if (layer === "backups")
      return [{ ...place, ...movedFrom(formerBackups, folder), kind: layer }];
    return layer === "nfs" ? [{ ...place, kind: layer }] : [];
  });
  return [...ofLayers, ...volumes].filter(({ host }) => names.includes(host));
}

/** The volumes on the CephFS, which are lost if Ceph is. @param stored the volumes in the state */
export const volumesOnCeph = (site: Site, stored: DataVolumes): HostVolume[] =>
  site.releases.flatMap((release) =>
    hostVolumesOf(site, release, stored, site.storage!.filesystem.mountPoint),
  );

const movedFrom = (source: string | undefined, folder: string) =>
  source === undefined || source === folder ? {} : { source };

/**
 * @param mountPoint of the shared filesystem whose volumes are wanted.
 * @default those on the hosts' own disks
 */
function hostVolumesOf(
  site: Site,
  release: Release,
  stored: DataVolumes,
  mountPoint?: string,
): HostVolume[] {
  const declared = volumesOf(site, release).filter(
    (volume) =>
      isData(volume) &&
      volume.mountPoint === mountPoint &&
      !(release.chart && volume.location === sharedStorage),
  );
  return [
    ...declared.map((volume) => ({
      release: release.name,
      name: volume.name,
      host: volume.host.name,
      folder: volume.folder,
      ...(volume.kind === "claim" && { claim: volume.name }),
      ...pastOf(site, volume, stored),
    })),
    ...sharedClaimsOf(site, release, mountPoint),
  ];
}

/** What the state says about a volume. It has no read-only `path`. */
function pastOf(
  site: Site,
  volume: Volume,
  stored: DataVolumes,
): Pick<HostVolume, "source" | "formerName" | "isNew"> {
  if (volume.kind === "claim") {
    const location = claimMounts(stored).find(({ claim }) => claim === volume.claim)?.location;
    if (location === undefined) return { isNew: true };
    return isOnOneHost(location, volume.location)
      ? movedFrom(placeAt(site, location, volume.claim).folder, volume.folder)
      : {};
  }
  const paths = storedMounts(stored).flatMap(({ key, mountPath, source }) =>
    "path" in source ? { key, mountPath, path: source.path } : [],
  );
  if (!isWritten(volume) || paths.some(({ path }) => path === volume.name)) return {};
  const former = paths.find(({ key, mountPath }) =>
    volume.mounts.some(
      (mount) =>
        key === containerKey(volume.release.name, mount.container) && mountPath === mount.mountPath,
    ),
  );
  return former ? { source: former.path, formerName: former.path } : { isNew: true };
}

const isOnOneHost = (from: Location, to: Location) =>
  from !== sharedStorage && parseLocation(from).host === parseLocation(to).host;

/**
 * The folder of a chart's namespace on shared storage, if that has this mount point, or else is one
 * host's disk.
 */
function sharedClaimsOf(site: Site, release: Release, wanted: string | undefined): HostVolume[] {
  if (release.chart === undefined || planVolumes(site) === undefined) return [];
  const claims = release.rendering?.facts?.claims;
  const local = site.releases
    .filter(({ namespace }) => namespace === release.namespace)
    .flatMap((other) => volumesOf(site, other))
    .flatMap(({ name, location }) => (location === sharedStorage ? [] : name));
  if (claims && [...claims.created, ...claims.mounted].every((name) => local.includes(name)))
    return [];
  const { host, parent, mountPoint } = placeAt(site, sharedStorage, `${release.namespace}/any`);
  const folder = posix.dirname(parent);
  return mountPoint !== wanted
    ? []
    : [{ release: release.name, name: allClaims, host: host.name, folder }];
}

/**
 * The replacement takes a volume to another disk of its own host, and nowhere else.
 * @returns the refusals of other moves from or to these hosts, and the state's volumes as they will
 * be
 */
export function planMoves(stored: DataVolumes, declared: DataVolumes, names: readonly string[]) {
  const moves = arrivals(stored, declared).flatMap(({ from, ...rest }) =>
    from && [from, rest.to].some((location) => names.includes(parseLocation(location).host))
      ? { from, ...rest }
      : [],
  );
  const faults = moves
    .filter(({ from, to }) => !isOnOneHost(from, to))
    .map(
      ({ claim, from, to }) =>
        `The inventory also moves ${claim} from ${from} to ${to}. Undo that edit, and run this again. Afterwards, \`${command("move")}\` moves it.`,
    );
  const volumes: Record<string, Record<string, DataVolumes[string][string]>> = {};
  for (const key of Object.keys(stored)) volumes[key] = {};
  for (const { key, mountPath, source } of storedMounts(stored)) {
    const move = moves.find(({ claim }) => "claim" in source && claim === source.claim);
    volumes[key]![mountPath] = move ? { claim: move.claim, host: move.to } : source;
  }
  return { faults, volumes: volumes as DataVolumes };
}
