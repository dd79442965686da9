import type { Site } from "#inventory/site";
import { allows } from "#components/releases/schema/allowances";
import { isSystemPath } from "../../volumes/backup-modes";
import { claimsVolumes } from "../../volumes/plan";
import type { ReleaseBackup } from "../schema";

const writesPath = ({ programs = [] }: Site["releases"][number]) =>
  programs
    .flatMap(({ volumes }) => volumes)
    .some((volume) => "path" in volume && !volume.readOnly && !isSystemPath(volume.path));

/** The site with every release that may have data in `backups.releases`. Only the cluster knows whether a chart has volumes. */
export function withAllReleases(site: Site): Site {
  const { backups } = site;
  if (backups === undefined) return site;
  const listed = backups.releases ?? [];
  const others = site.releases
    .filter(
      (release) =>
        !allows(release, "no-backup") && !listed.some(({ name }) => name === release.name),
    )
    .filter(
      (release) => release.chart !== undefined || claimsVolumes(release) || writesPath(release),
    )
    .map(({ name, chart }): ReleaseBackup => ({
      name,
      before: {},
      ...(chart && { mayBeStateless: true }),
    }));
  const releases = [...listed, ...others].sort((left, right) => (left.name < right.name ? -1 : 1));
  return { ...site, backups: { ...backups, releases } };
}
