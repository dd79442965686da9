/** What to say about volumes that no backup covers. */
import type { Site } from "#inventory/site";
import { allowAdvice, allows } from "../../releases/schema/allowances";
import { exclusionOf, isSystemPath } from "../volumes/backup-modes";
import {
  isClaim,
  isPath,
  isWritten,
  type PathVolume,
  siteVolumes,
  volumesOf,
} from "../volumes/model";

/** The writable `path` volumes of all releases, each once, without those of the system. */
export function pathVolumes(site: Site): PathVolume[] {
  const all = siteVolumes(site)
    .filter(isPath)
    .filter(isWritten)
    .filter(({ name }) => !isSystemPath(name));
  return [
    ...new Map(all.map((volume) => [`${volume.host.name}:${volume.folder}`, volume])).values(),
  ];
}

/** How a folder gets into the hosts' backups, without a full stop. */
export function foldersAdvice(site: Site, folder: string): string {
  const exclusion = exclusionOf(site, folder);
  return exclusion
    ? `Remove ${exclusion} from \`backups.exclude\``
    : `Add ${folder} to \`backups.folders\``;
}

/**
 * A warning for each release with declared volumes that no backup covers. The claims of a chart are
 * not declared.
 */
export function uncoveredWarnings(site: Site): string[] {
  const paths = pathVolumes(site).filter(({ coverage }) => coverage === "uncovered");
  return site.releases.flatMap((release) => {
    if (allows(release, "no-backup") || release.chart !== undefined) return [];
    const claims = volumesOf(site, release)
      .filter(isClaim)
      .flatMap(({ claim, coverage }) => (coverage === "uncovered" ? claim : []));
    const warning = (names: readonly string[], advice: string) =>
      `releases.${release.name}: no backup covers ${names.join(", ")}. ${advice}. ${allowAdvice(release.name, "no-backup")}.`;
    const ownPaths = paths.filter((path) => path.release === release);
    // A release's backup lacks only a `path` that it has on a second node.
    if (site.backups)
      return ownPaths.map(({ folder, name }) => warning([folder], foldersAdvice(site, name)));
    const uncovered = [...claims, ...ownPaths.map(({ folder }) => folder)];
    return uncovered.length === 0
      ? []
      : warning(uncovered, "Add a `backups` section, as docs/guides/backups.md describes");
  });
}
