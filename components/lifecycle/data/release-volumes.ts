import { type Host, isNode, type Site, withRole } from "../../../inventory/site";
import { didYouMean } from "../../../inventory/suggest";
import { UsageError } from "../../../inventory/usage-error";
import { isWithin } from "../../releases/containers/containers";
import type { Release } from "../../releases/schema";
import { type SharedFiles, sharedFilesOf } from "../../shared-files";
import { localFolder, type LocalPlace } from "../../volumes/live/local-disk";
import { workerOf } from "../../volumes/local";
import { claimFolder } from "../../volumes/plan";

/** Where the data of a volume are. */
export interface Place {
  /** A host that has the folder, preferably on its own disk. */
  readonly host: Host;
  readonly folder: string;
  /** The filesystem that must be mounted for `folder` to be the right one. @default absent: none */
  readonly mountPoint?: string;
  /** @default absent: the volume is a `path` */
  readonly claim?: string;
}

/** A volume as one container mounts it. Containers that share a volume have the same place. */
export interface ReleaseVolume extends Place {
  readonly program: string;
  readonly mountPath: string;
}

/** @throws UsageError */
export function releaseNamed({ releases }: Site, name: string): Release {
  const release = releases.find((one) => one.name === name);
  if (release !== undefined) return release;
  const names = releases.map((one) => one.name);
  const advice = names.length === 0 ? "write it into the inventory first" : didYouMean(name, names);
  throw new UsageError(`there is no release ${name}; ${advice}`);
}

/** The volumes that the inventory declares, so none for a chart. */
export function volumesOf(site: Site, release: Release): ReleaseVolume[] {
  const { namespace, programs = [] } = release;
  return programs.flatMap(({ name: program, pod, volumes }) =>
    volumes.map((volume) => ({
      program,
      mountPath: volume.mountPath,
      ...("path" in volume
        ? placeOfPath(site, volume.path, programs.find(({ name }) => name === pod)?.host)
        : "local" in volume
          ? placeOfLocal(
              site,
              { host: workerOf(site, release, { pod })!, disk: volume.disk },
              namespace,
              volume.claim,
            )
          : placeOfClaim(site, namespace, volume.claim)),
    })),
  );
}

export function placeOfLocal(
  site: Site,
  { host, disk }: LocalPlace,
  namespace: string,
  claim: string,
): Place {
  const folder = localFolder(`${namespace}/${claim}`, disk);
  return { host: site.hosts.find(({ name }) => name === host)!, folder, claim };
}

/** Of a volume that is not local. */
export function placeOfClaim(site: Site, namespace: string, claim: string): Place {
  const folder = claimFolder(site, `${namespace}/${claim}`);
  return { ...placeOfPath(site, folder, site.hosts.find(isNode)?.name), claim };
}

function placeOfPath(site: Site, folder: string, host: string | undefined): Place {
  const shared = sharedFilesOf(site).find(({ mountPoint }) => isWithin(folder, mountPoint));
  if (shared !== undefined) return placeOn(shared, folder);
  const own = site.hosts.find(({ name }) => name === host) ?? withRole(site, "worker")[0]!;
  return { host: own, folder };
}

function placeOn({ origin, mountPoint, hosts }: SharedFiles, folder: string): Place {
  if (origin !== undefined)
    return { host: origin.host, folder: origin.directory + folder.slice(mountPoint.length) };
  return { host: hosts.find(({ state }) => state === "present") ?? hosts[0]!, folder, mountPoint };
}
