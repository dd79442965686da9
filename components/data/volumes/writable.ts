/**
 * Where applications can create symbolic links, which root must not follow. A `path` is known only
 * while the inventory declares it, so the links in that of a removed release are followed.
 */
import { type Host, isNode, type Site } from "#inventory/site";
import { isWithin } from "#inventory/validate/mounts";
import { sharedStorage } from "./live/folders";
import { localFolder } from "./live/local-disk";
import { isData, isPath, isWritten, siteVolumes } from "./model";
import { placeAt } from "./places";
import { claimFolder } from "./plan";

const dataPaths = (site: Site) => siteVolumes(site).filter(isPath).filter(isData);

/**
 * The writable `path` volumes that a host has, under each of their names, and the writable host
 * paths of charts.
 */
export function writablePathsOn(site: Site, host: Host): string[] {
  const declared = dataPaths(site)
    .filter(isWritten)
    .flatMap((volume) => [
      ...(volume.host.name === host.name ? [volume.folder] : []),
      ...(volume.location === sharedStorage ? [volume.name] : []),
    ]);
  const ofCharts = site.releases
    .flatMap(({ rendering }) => rendering?.facts?.writableHostPaths ?? [])
    .filter((folder) => isNode(host) && isData({ folder }));
  return [...new Set([...declared, ...ofCharts])].sort();
}

/** The same with patterns for all claims, for work on any folder that the owner names. */
export function writableFoldersOn(site: Site, host: Host): string[] {
  if (site.kubernetes === undefined) return [];
  const all = "*/*";
  const claims = [
    localFolder(all),
    claimFolder(site, all),
    placeAt(site, sharedStorage, all).folder,
  ];
  return [...new Set([...writablePathsOn(site, host), ...claims])];
}

/** The kubelet follows links when it mounts a `path`. */
export function nestedPathWarnings(site: Site): string[] {
  const paths = dataPaths(site);
  return paths.flatMap(({ release, name, location }) => {
    const outer = paths
      .filter(isWritten)
      .filter((other) => other.release !== release && other.location === location)
      .find((other) => other.name !== name && isWithin(name, other.name));
    if (outer === undefined) return [];
    const writer = outer.release.name;
    return (
      `releases.${release.name}: its path ${name} is inside ${outer.name}, which ${writer} can write to. With a symbolic link, ` +
      `${writer} can have ${release.name} mount any folder of the host. Give both the same path, or paths side by side, or make the outer one \`readOnly\``
    );
  });
}
