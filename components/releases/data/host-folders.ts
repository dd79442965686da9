import { type Site, withRole } from "#inventory/site";
import { accessOf, type HostAccess } from "#provider/access";
import { sharedFilesOf } from "../../data/shared-files";
import { localFolder } from "../../data/volumes/live/local-disk";
import { localVolumes, workerOf } from "../../data/volumes/local";
import { isPath, isWritten, volumesOf } from "../../data/volumes/model";
import { volumesDirectory } from "../../data/volumes/plan";
import { allows } from "../schema/allowances";
import { isWithin, type Container } from "../containers/containers";
import type { Release } from "../schema";

/**
 * The folders of a container that may be on a disk or share of its node's /etc/fstab, so that its
 * pod has to wait for that. Croft mounts the shared filesystems itself, and pods wait for these in
 * another way. Volumes on NFS are still included, so that no pod restarts when a site's only node
 * starts exporting its disk.
 */
export function awaitedFolders(site: Site, release: Release, { volumes }: Container): string[] {
  if (allows(release, "unmounted-paths")) return [];
  const shared = sharedFilesOf(site);
  const folders = volumes.flatMap((volume) => {
    if ("local" in volume)
      return [localFolder(`${release.namespace}/${volume.claim}`, volume.disk)];
    if ("claim" in volume) return site.storage === undefined ? [volumesDirectory(site)] : [];
    return shared.some(({ mountPoint }) => isWithin(volume.path, mountPoint)) ? [] : [volume.path];
  });
  return [...new Set(folders)];
}

/** A folder that a release waits for on a worker. */
export interface AwaitedFolder {
  readonly release: string;
  readonly host: string;
  readonly folder: string;
}

/**
 * The awaited folders of all releases. A pod that may run on any of several workers has its volumes
 * on shared files, so it has none.
 */
export function planAwaitedFolders(site: Site): AwaitedFolder[] {
  const ofImages = site.releases.flatMap((release) =>
    (release.programs ?? []).flatMap((container) => {
      const host = workerOf(site, release, container);
      if (host === undefined) return [];
      const folders = awaitedFolders(site, release, container);
      return folders.map((folder) => ({ release: release.name, host, folder }));
    }),
  );
  const ofCharts = localVolumes(site)
    .filter(({ release }) => release.chart !== undefined && !allows(release, "unmounted-paths"))
    .map(({ release, host, claim, disk }) => ({
      release: release.name,
      host,
      folder: localFolder(claim, disk),
    }));
  return [...ofImages, ...ofCharts];
}

/** The `path` volumes that a release's containers can write to, each once. */
export function writablePaths(site: Site, release: Release): string[] {
  const paths = volumesOf(site, release).filter(isPath).filter(isWritten);
  return [...new Set(paths.map(({ name }) => name))];
}

/** What a release reads on a worker, and nothing creates there. */
export interface ReadPaths {
  readonly access: HostAccess;
  readonly paths: readonly string[];
}

/** Without those on shared filesystems, which this run may be the first to mount. */
export function planReadPaths(site: Site, release: Release): ReadPaths[] {
  const containers = release.programs ?? [];
  const readBy = ({ volumes }: Container) =>
    volumes.flatMap((volume) => ("path" in volume && volume.readOnly ? volume.path : []));
  if (containers.flatMap(readBy).length === 0) return [];
  const written = site.releases.flatMap((release) => writablePaths(site, release));
  const shared = sharedFilesOf(site);
  const mustExist = (path: string) =>
    !written.some((other) => isWithin(other, path)) &&
    !shared.some(({ mountPoint }) => isWithin(path, mountPoint));
  return withRole(site, "worker").flatMap((host) => {
    const here = containers.filter(
      (container) => (workerOf(site, release, container) ?? host.name) === host.name,
    );
    const paths = [...new Set(here.flatMap(readBy))].filter(mustExist);
    return paths.length === 0 ? [] : { access: accessOf(host), paths };
  });
}
