/** Which folder of which host has the data of a volume. */
import { posix } from "node:path";
import { type Host, isNode, type Site, withRole } from "#inventory/site";
import { isWithin } from "#inventory/validate/mounts";
import { type SharedFiles, sharedFilesOf } from "../shared-files";
import { type Location, sharedStorage } from "./live/folders";
import { localFolder, parseLocation } from "./live/local-disk";
import { claimFolder } from "./plan";

export interface Place {
  /** A host that has the folder, preferably on its own disk. */
  readonly host: Host;
  readonly folder: string;
  /** The filesystem that must be mounted for `folder` to be the right one. @default absent: none */
  readonly mountPoint?: string;
}

/**
 * The `data` of a claim at a location of the inventory, and the `parent` folder of that.
 * @param claim "NAMESPACE/NAME"
 */
export function placeAt(site: Site, location: Location, claim: string): Place & { parent: string } {
  const { host, disk } = parseLocation(location);
  const place =
    location === sharedStorage
      ? placeOfPath(site, claimFolder(site, claim), site.hosts.find(isNode)?.name)
      : { host: site.hosts.find(({ name }) => name === host)!, folder: localFolder(claim, disk) };
  return { ...place, parent: posix.dirname(place.folder) };
}

/** The shared filesystem that has this path. */
export const sharedFilesAt = (site: Site, path: string): SharedFiles | undefined =>
  sharedFilesOf(site).find(({ mountPoint }) => isWithin(path, mountPoint));

/** @param host of the pod that mounts it; undefined if the inventory names none */
export function placeOfPath(site: Site, path: string, host: string | undefined): Place {
  const shared = sharedFilesAt(site, path);
  if (shared === undefined) {
    const own = site.hosts.find(({ name }) => name === host) ?? withRole(site, "worker")[0]!;
    return { host: own, folder: path };
  }
  const { origin, mountPoint, hosts } = shared;
  if (origin !== undefined)
    return { host: origin.host, folder: origin.directory + path.slice(mountPoint.length) };
  const present = hosts.find(({ state }) => state === "present");
  return { host: present ?? hosts[0]!, folder: path, mountPoint };
}
