import type { Site } from "../../inventory/site";
import { isWithin } from "../../inventory/validate/mounts";
import { sharedFilesOf } from "../shared-files";
import { localVolumes, workerOf } from "../volumes/local";
import type { ReleaseBackup } from "./schema";

/** The `path` volumes in a release's backup, each with the node that has it, or null on a shared filesystem. */
export function pathNodes(
  site: Site,
  { name, volumes = {} }: ReleaseBackup,
): Record<string, string | null> {
  const release = site.releases.find((one) => one.name === name)!;
  const isShared = (path: string) =>
    sharedFilesOf(site).some(({ mountPoint }) => isWithin(path, mountPoint));
  return Object.fromEntries(
    (release.programs ?? []).flatMap((container) =>
      container.volumes
        .flatMap((one) =>
          "path" in one && (volumes[one.path] ?? "none") !== "none" ? one.path : [],
        )
        .map((path) => [path, isShared(path) ? null : workerOf(site, release, container)!]),
    ),
  );
}

/** The nodes that copy a volume of this release from their own disks. */
export function nodesOf(site: Site, backup: ReleaseBackup): string[] {
  const local = localVolumes(site).filter(({ release }) => release.name === backup.name);
  return [
    ...local.map(({ host }) => host),
    ...Object.values(pathNodes(site, backup)).flatMap((node) => node ?? []),
  ];
}
