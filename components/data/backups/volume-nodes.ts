import type { Site } from "#inventory/site";
import { isWithRelease } from "../volumes/backup-modes";
import { sharedStorage } from "../volumes/live/folders";
import { isClaim, isPath, type PathVolume, volumesOf } from "../volumes/model";
import type { ReleaseBackup } from "./schema";

/** The `path` volumes in a release's backup. */
export const savedPaths = (site: Site, backup: ReleaseBackup): PathVolume[] =>
  volumesOf(site, backup)
    .filter(isPath)
    .filter(({ coverage }) => isWithRelease(coverage));

/** The nodes that copy a volume of this release from their own disks. */
export function nodesOf(site: Site, backup: ReleaseBackup): string[] {
  const local = volumesOf(site, backup)
    .filter(isClaim)
    .filter(({ location }) => location !== sharedStorage);
  return [
    ...local.map(({ host }) => host.name),
    ...savedPaths(site, backup).flatMap(({ location }) =>
      location === sharedStorage ? [] : location,
    ),
  ];
}
