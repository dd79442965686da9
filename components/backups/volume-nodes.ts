import type { Site } from "../../inventory/site";
import { isWithRelease } from "../volumes/backup-modes";
import { sharedStorage } from "../volumes/live/folders";
import { isClaim, isPath, volumesOf } from "../volumes/model";
import type { ReleaseBackup } from "./schema";

/** The `path` volumes in a release's backup, each with the node that has it, or null on a shared filesystem. */
export function pathNodes(site: Site, backup: ReleaseBackup): Record<string, string | null> {
  return Object.fromEntries(
    volumesOf(site, backup)
      .filter(isPath)
      .filter(({ coverage }) => isWithRelease(coverage))
      .map(({ name, location }) => [name, location === sharedStorage ? null : location]),
  );
}

/** The nodes that copy a volume of this release from their own disks. */
export function nodesOf(site: Site, backup: ReleaseBackup): string[] {
  const local = volumesOf(site, backup)
    .filter(isClaim)
    .filter(({ location }) => location !== sharedStorage);
  return [
    ...local.map(({ host }) => host.name),
    ...Object.values(pathNodes(site, backup)).flatMap((node) => node ?? []),
  ];
}
