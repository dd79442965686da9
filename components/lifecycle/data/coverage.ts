import type { Host, Site } from "../../../inventory/site";
import { isWithin } from "../../releases/containers/containers";
import type { Release } from "../../releases/schema";
import { allowAdvice, allows } from "../../releases/schema/allowances";
import { localVolumes } from "../../volumes/local";
import { claimFolder } from "../../volumes/plan";
import { volumesOf } from "./release-volumes";

/** Whether the hosts' own backups have one of these paths. */
export function isInFolders({ backups }: Site, ...paths: readonly string[]): boolean {
  return (backups?.folders ?? []).some(
    (folder) => folder === "/" || paths.some((path) => isWithin(path, folder)),
  );
}

/** The writable `path` volumes of all releases, each once, with the host that measures it. */
export function pathVolumes(
  site: Site,
): { release: Release; host: Host; folder: string; covered: boolean }[] {
  const all = site.releases.flatMap((release) => {
    const declared = (release.programs ?? []).flatMap(({ volumes }) => volumes);
    // Both lists are in the same order. The folder differs from the path on the host that shares it.
    return volumesOf(site, release).flatMap(({ host, folder }, at) => {
      const volume = declared[at]!;
      if (!("path" in volume) || volume.readOnly || /^\/(dev|proc|run|sys|var\/run)\//.test(folder))
        return [];
      return { release, host, folder, covered: isInFolders(site, folder, volume.path) };
    });
  });
  return [...new Map(all.map((one) => [`${one.host.name}:${one.folder}`, one])).values()];
}

/** A warning for each release with declared volumes that no backup covers. The claims of a chart are not declared. */
export function uncoveredWarnings(site: Site): string[] {
  const local = localVolumes(site).map(({ claim }) => claim);
  const paths = pathVolumes(site).filter(({ covered }) => !covered);
  return site.releases.flatMap((release) => {
    if (allows(release, "no-backup")) return [];
    const isListed = site.backups?.releases?.some(({ name }) => name === release.name);
    const claims = (isListed ? [] : volumesOf(site, release)).flatMap(({ claim, folder }) => {
      const name = `${release.namespace}/${claim}`;
      const mounted = local.includes(name) ? folder : claimFolder(site, name);
      return claim === undefined || isInFolders(site, folder, mounted) ? [] : name;
    });
    const folders = paths.filter((one) => one.release === release).map(({ folder }) => folder);
    const warning = (names: readonly string[], advice: string) =>
      names.length === 0
        ? []
        : [
            `releases.${release.name}: no backup covers ${[...new Set(names)].join(", ")}. ` +
              `${site.backups ? advice : "Add a `backups` section, as docs/backups.md describes"}. ${allowAdvice(release.name, "no-backup")}.`,
          ];
    return [
      ...warning(claims, "Add `allReleases: true` to `backups`"),
      ...warning(folders, "A `path` is backed up if `backups.folders` lists it"),
    ];
  });
}
