import type { Site } from "../../../inventory/site";
import { sharedFilesOf } from "../../shared-files";
import { localFolder } from "../../volumes/live/local-disk";
import { localVolumes, workerOf } from "../../volumes/local";
import { isPath, isWritten, volumesOf } from "../../volumes/model";
import { volumesDirectory } from "../../volumes/plan";
import { allows } from "../schema/allowances";
import { isWithin, type Container } from "../containers/containers";
import type { Release } from "../schema";

/**
 * The folders of a container that may be on a disk or share of its node's /etc/fstab, so that its pod has to wait for that.
 * Croft mounts the shared filesystems itself, and pods wait for these in another way. Volumes on NFS are still included, so
 * that no pod restarts when a site's only node starts exporting its disk.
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
 * The awaited folders of all releases. A pod that may run on any of several workers has its volumes on shared files, so it
 * has none.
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
