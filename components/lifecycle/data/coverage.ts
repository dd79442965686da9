/** What to say about volumes that no backup covers. */
import type { Site } from "../../../inventory/site";
import type { Release } from "../../releases/schema";
import { allowAdvice, allows } from "../../releases/schema/allowances";
import { backupOf, exclusionOf, isSystemPath } from "../../volumes/backup-modes";
import {
  isClaim,
  isPath,
  isWritten,
  type PathVolume,
  siteVolumes,
  volumesOf,
} from "../../volumes/model";

/** The writable `path` volumes of all releases, each once, without those of the system. */
export function pathVolumes(site: Site): PathVolume[] {
  const all = siteVolumes(site)
    .filter(isPath)
    .filter(isWritten)
    .filter(({ name }) => !isSystemPath(name));
  return [...new Map(all.map((one) => [`${one.host.name}:${one.folder}`, one])).values()];
}

/** How a folder gets into the hosts' backups, without a full stop. */
export function foldersAdvice(site: Site, folder: string): string {
  const exclusion = exclusionOf(site, folder);
  return exclusion
    ? `Remove ${exclusion} from \`backups.exclude\``
    : `Add ${folder} to \`backups.folders\``;
}

/** How a `path` gets a backup, without a full stop. If a release has it on two nodes, its backup has only one of them. */
export function pathAdvice(site: Site, { name }: Release, path: string): string {
  return backupOf(site, name)
    ? foldersAdvice(site, path)
    : `Add \`${name}: {}\` to \`backups.releases\``;
}

/** A warning for each release with declared volumes that no backup covers. The claims of a chart are not declared. */
export function uncoveredWarnings(site: Site): string[] {
  const paths = pathVolumes(site).filter(({ coverage }) => coverage === "uncovered");
  return site.releases.flatMap((release) => {
    if (allows(release, "no-backup") || release.chart !== undefined) return [];
    const claims = volumesOf(site, release)
      .filter(isClaim)
      .flatMap(({ claim, coverage }) => (coverage === "uncovered" ? claim : []));
    const warning = (names: readonly string[], advice: string) =>
      names.length === 0
        ? []
        : [
            `releases.${release.name}: no backup covers ${names.join(", ")}. ` +
              `${site.backups ? advice : "Add a `backups` section, as docs/backups.md describes"}. ${allowAdvice(release.name, "no-backup")}.`,
          ];
    return [
      ...warning(claims, "Add `allReleases: true` to `backups`"),
      ...paths
        .filter((one) => one.release === release)
        .flatMap(({ folder, name }) => warning([folder], pathAdvice(site, release, name))),
    ];
  });
}
