import { type Host, isNode, type Site } from "#inventory/site";
import { type SharedFiles, sharedFilesOf } from "../../shared-files";
import { isClaim, isPath, isWritten, siteVolumes } from "../model";
import { sharedFilesAt } from "../places";
import { hasVolumes, planVolumes } from "../plan";

/**
 * Every node can read the sums that CephFS keeps. NFS has to be walked, which one host does, at
 * best on its own disk.
 */
function hostsMeasuring(site: Site, { hosts, origin, mountPoint }: SharedFiles): Host[] {
  const nodes = hosts.filter(isNode);
  if (mountPoint === site.storage?.filesystem.mountPoint) return nodes;
  if (origin && hosts.includes(origin.host)) return [origin.host];
  return nodes.filter(({ state }) => state === "present").slice(0, 1);
}

/** The hosts that record the sizes of the volumes that are not local. */
export function sharedSizeHosts(site: Site): Host[] {
  if (planVolumes(site) === undefined) return [];
  const [shared] = sharedFilesOf(site);
  return shared ? hostsMeasuring(site, shared) : site.hosts.filter(isNode);
}

const isNamed = ({ backups }: Site, path: string) =>
  backups?.releases?.some(({ volumes = {} }) => path in volumes);

/** The `path` volumes in which this host looks for the leftovers of restores. */
export function pathsOn(site: Site, host: Host): string[] {
  const paths = siteVolumes(site)
    .filter(isPath)
    .filter((volume) => isWritten(volume) || isNamed(site, volume.name))
    .filter(({ name, location }) => {
      const shared = sharedFilesAt(site, name);
      return shared ? hostsMeasuring(site, shared).includes(host) : location === host.name;
    });
  return [...new Set(paths.map(({ name }) => name))];
}

/**
 * Those of them that the backups of releases name. The timer leaves the others alone, since their
 * disks may be asleep.
 */
export function recordedPathsOn(site: Site, host: Host): string[] {
  return pathsOn(site, host).filter((path) => isNamed(site, path));
}

/** Whether a host has the timer. */
export function recordsSizes(site: Site, host: Host): boolean {
  return (
    (hasVolumes(site) && isNode(host)) ||
    sharedSizeHosts(site).includes(host) ||
    recordedPathsOn(site, host).length > 0
  );
}

/** The sizes in the inventory, in bytes by "NAMESPACE/NAME". */
export function declaredSizes(site: Site): Map<string, number> {
  const bytesOf = (size: string) => parseInt(size) * 1024 ** (2 + "MGT".indexOf(size.at(-2)!));
  const claims = siteVolumes(site)
    .filter(isClaim)
    .filter(({ release }) => release.chart === undefined);
  return new Map(claims.map(({ claim, size }) => [claim, bytesOf(size)]));
}
