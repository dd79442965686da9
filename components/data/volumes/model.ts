/** The model of a site's data: whose they are, where they are, and how they are backed up. */
import { type Site, withRole } from "#inventory/site";
import { isWithin } from "#inventory/validate/mounts";
import { type Coverage, coverageOf, isInFolders } from "./backup-modes";
import { chartClaims } from "./charts";
import { databaseAt } from "./database-folders";
import { type Folders, type Location, sharedStorage } from "./live/folders";
import { locationOf } from "./live/local-disk";
import { localVolumes, localVolumesOf } from "./local";
import { withPathCoverage } from "./path-coverage";
import { type Place, placeAt, placeOfPath, sharedFilesAt } from "./places";
import { claimFolder } from "./plan";

type Release = Site["releases"][number];

export interface Mount {
  readonly container: string;
  readonly mountPath: string;
  readonly readOnly: boolean;
}

interface Located extends Place {
  readonly location: Location;
  readonly coverage: Coverage;
}

interface OfRelease extends Located {
  readonly release: Release;
  /** As in its backups: the claim's name, or the `path`. */
  readonly name: string;
  /** In the order of the containers. Empty for the claim of a chart. */
  readonly mounts: readonly Mount[];
}

/** A volume with a size, or a claim that a chart renders and Croft serves. */
export interface ClaimVolume extends OfRelease {
  readonly kind: "claim";
  /** "NAMESPACE/NAME" */
  readonly claim: string;
  readonly size: string;
}

/** A `path`. Its `folder` is another one on the host that exports it. */
export interface PathVolume extends OfRelease {
  readonly kind: "path";
  /** Whether a well-known database keeps its data in it. */
  readonly isDatabase: boolean;
  /** Whether the inventory names no mode for its backup. */
  readonly isDefault: boolean;
  /** The folders in it that its backup leaves out. */
  readonly excluded: readonly string[];
}

export type Volume = ClaimVolume | PathVolume;

/**
 * The folder of a claim that the inventory does not declare at this location, such as that of a
 * removed release.
 */
export interface UndeclaredClaim extends Located {
  readonly kind: "undeclared";
  readonly claim: string;
}

/** A folder in which a layer keeps data of its own. */
export interface LayerData extends Place {
  readonly kind: "layer";
  readonly layer: "backups" | "nfs" | "builds" | "monitoring" | "logs";
  /** For people: "Prometheus' history". */
  readonly description: string;
}

const known = new WeakMap<Site, readonly Volume[]>();

/**
 * The volumes that the inventory declares. One that several releases mount is listed for each of
 * them.
 */
export function siteVolumes(site: Site): readonly Volume[] {
  if (!known.has(site)) known.set(site, planVolumesOf(site));
  return known.get(site)!;
}

export const volumesOf = (site: Site, { name }: Pick<Release, "name">): Volume[] =>
  siteVolumes(site).filter(({ release }) => release.name === name);

export const isClaim = (volume: Volume): volume is ClaimVolume => volume.kind === "claim";

export const isPath = (volume: Volume): volume is PathVolume => volume.kind === "path";

export const isWritten = ({ mounts }: Volume) =>
  mounts.length === 0 || mounts.some(({ readOnly }) => !readOnly);

/** False for the paths of the kernel and of running processes. */
export const isData = ({ folder }: Pick<Place, "folder">) =>
  !/^\/(dev|proc|run|sys|var\/run)\//.test(folder);

/** The volume that a container mounts at a path. */
export const volumeAt = (site: Site, release: Release, container: string, mountPath: string) =>
  volumesOf(site, release).find(({ mounts }) =>
    mounts.some((mount) => mount.container === container && mount.mountPath === mountPath),
  );

/**
 * The volume that a release's backup means by a name. Of a `path` on several nodes, that is the one
 * of the last container.
 */
export const volumeNamed = (site: Site, release: Pick<Release, "name">, name: string) =>
  namedAmong(siteVolumes(site), release, name);

function namedAmong(
  volumes: readonly Volume[],
  release: Pick<Release, "name">,
  name: string,
): Volume | undefined {
  const lastOf = ({ mounts }: Volume) => mounts.at(-1)?.container ?? "";
  return volumes
    .filter((volume) => volume.release.name === release.name && volume.name === name)
    .sort((a, b) => (lastOf(a) < lastOf(b) ? 1 : -1))[0];
}

/** How a claim at a location is backed up. @param release undefined if none is known to own it */
export function coverageOfClaim(
  site: Site,
  release: Release | undefined,
  claim: string,
  location: Location,
): Coverage {
  const { folder } = placeAt(site, location, claim);
  const mounted = location === sharedStorage ? claimFolder(site, claim) : folder;
  return coverageOf(site, release?.name, claim.split("/")[1]!, isInFolders(site, folder, mounted));
}

/** The claims that have files in these folders, and that the inventory does not declare there. */
export function undeclaredClaims(site: Site, folders: Folders): UndeclaredClaim[] {
  const declared = siteVolumes(site).filter(isClaim);
  return [...folders].flatMap(([location, its]) =>
    [...its]
      .filter(([, { content }]) => content === "files")
      .filter(
        ([claim]) =>
          !declared.some((volume) => volume.claim === claim && volume.location === location),
      )
      .map(([claim]) => ({
        ...placeAt(site, location, claim),
        ...({ kind: "undeclared", claim, location } as const),
        coverage: coverageOfClaim(site, undefined, claim, location),
      })),
  );
}

function planVolumesOf(site: Site): Volume[] {
  const local = new Map(localVolumes(site).map((volume) => [volume.claim, locationOf(volume)]));
  const claimOf = (release: Release, claim: string, size: string): ClaimVolume => {
    const location = local.get(claim) ?? sharedStorage;
    return {
      ...placeAt(site, location, claim),
      ...{ kind: "claim", release, name: claim.split("/")[1]!, claim, size, location, mounts: [] },
      coverage: coverageOfClaim(site, release, claim, location),
    };
  };
  const all = new Map<string, Volume>();
  const add = (volume: Volume, ...mounts: Mount[]) => {
    const key = [volume.release.name, volume.name, volume.location].join("\n");
    const former = all.get(key);
    const merged = former?.kind === "path" && former.isDatabase ? former : volume;
    all.set(key, { ...merged, mounts: [...(former?.mounts ?? []), ...mounts] });
  };
  const ofCharts = chartClaims(site).filter(({ location }) => location !== undefined);
  for (const release of site.releases) {
    const { namespace, programs = [] } = release;
    for (const { name: container, pod, volumes, environment } of programs)
      for (const { mountPath, readOnly, ...source } of volumes)
        add(
          "claim" in source
            ? claimOf(release, `${namespace}/${source.claim}`, source.size)
            : pathOf(
                site,
                release,
                source.path,
                programs.find(({ name }) => name === pod)?.host,
                holdsDatabase(mountPath, environment["PGDATA"]),
              ),
          { container, mountPath, readOnly },
        );
    for (const { claim, size } of ofCharts.filter((claim) => claim.release === release))
      add(claimOf(release, claim, size));
    for (const { name: container, host, pgdata, mounts } of release.rendering?.facts?.containers ??
      [])
      for (const { path, mountPath, readOnly } of mounts) {
        const node = host ?? onlyNodeOf(site, release);
        if (path === undefined || readOnly || !(node || sharedFilesAt(site, path))) continue;
        const volume = pathOf(site, release, path, node, holdsDatabase(mountPath, pgdata));
        add(volume, { container, mountPath, readOnly });
      }
  }
  const volumes = [...all.values()];
  const isCopied = (path: PathVolume) => namedAmong(volumes, path.release, path.name) === path;
  const paths = withPathCoverage(site, volumes.filter(isPath), isCopied);
  return volumes.map((volume) => (isPath(volume) ? paths.shift()! : volume));
}

/** The node of a chart's pods that select none; undefined if there are several. */
function onlyNodeOf(site: Site, release: Release): string | undefined {
  const workers = withRole(site, "worker");
  if (workers.length === 1) return workers[0]!.name;
  return site.volumes?.defaultHost && localVolumesOf(site, release)[0]?.host;
}

const holdsDatabase = (mountPath: string, pgdata: unknown) =>
  databaseAt(mountPath) !== undefined ||
  (typeof pgdata === "string" && isWithin(pgdata, mountPath));

/** Its coverage depends on all other paths. */
function pathOf(
  site: Site,
  release: Release,
  path: string,
  host: string | undefined,
  isDatabase: boolean,
): PathVolume {
  const place = placeOfPath(site, path, host);
  return {
    ...{ ...place, kind: "path", release, name: path, mounts: [], isDatabase },
    location: sharedFilesAt(site, path) ? sharedStorage : place.host.name,
    ...{ coverage: "uncovered", isDefault: true, excluded: [] },
  };
}
