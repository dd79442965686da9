import { shown } from "../../../inventory/one-line";
import type { Host, Site } from "../../../inventory/site";
import { declaredMode } from "../../backups/volume-modes";
import { pathNodes } from "../../backups/volume-nodes";
import { isWithin } from "../../releases/containers/containers";
import type { Release } from "../../releases/schema";
import { allowAdvice, allows } from "../../releases/schema/allowances";
import { localVolumes } from "../../volumes/local";
import { claimFolder } from "../../volumes/plan";
import { volumesOf } from "./release-volumes";

const exclusionOf = ({ backups }: Site, path: string) =>
  backups?.exclude?.find((folder) => isWithin(path, folder));

/** Whether the hosts' own backups have a folder, which may have several paths. */
export function isInFolders(site: Site, ...paths: readonly string[]): boolean {
  if (paths.some((path) => exclusionOf(site, path))) return false;
  return (site.backups?.folders ?? []).some(
    (folder) => folder === "/" || paths.some((path) => isWithin(path, folder)),
  );
}

/** Whether the backup of any release has this path of a host. */
function isInReleases(site: Site, host: Host, path: string): boolean {
  return (site.backups?.releases ?? [])
    .flatMap((backup) => Object.entries(pathNodes(site, backup)))
    .some(([folder, node]) => isWithin(path, folder) && (node === null || node === host.name));
}

/** The writable `path` volumes of all releases, each once, with the host that measures it. */
export function pathVolumes(site: Site) {
  const all = site.releases.flatMap((release) => {
    const declared = (release.programs ?? []).flatMap(({ volumes }) => volumes);
    // Both lists are in the same order. The folder differs from the path on the host that shares it.
    return volumesOf(site, release).flatMap(({ host, folder }, at) => {
      const volume = declared[at]!;
      if (!("path" in volume) || volume.readOnly || /^\/(dev|proc|run|sys|var\/run)\//.test(folder))
        return [];
      const { path } = volume;
      const covered = isInFolders(site, folder, path) || isInReleases(site, host, path);
      return { release, host, folder, path, covered, mode: declaredMode(site, release.name, path) };
    });
  });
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
  return declaredMode(site, name, path)
    ? foldersAdvice(site, path)
    : `Add \`${shown(path)}: stopped\` to \`backups.releases.${name}.volumes\`, or \`live\` if it holds no database`;
}

/** A warning for each release with declared volumes that no backup covers. The claims of a chart are not declared. */
export function uncoveredWarnings(site: Site): string[] {
  const local = localVolumes(site).map(({ claim }) => claim);
  const paths = pathVolumes(site).filter(({ covered, mode }) => !covered && mode !== "none");
  return site.releases.flatMap((release) => {
    if (allows(release, "no-backup")) return [];
    const isListed = site.backups?.releases?.some(({ name }) => name === release.name);
    const claims = (isListed ? [] : volumesOf(site, release)).flatMap(({ claim, folder }) => {
      const name = `${release.namespace}/${claim}`;
      const mounted = local.includes(name) ? folder : claimFolder(site, name);
      return claim === undefined || isInFolders(site, folder, mounted) ? [] : name;
    });
    const warning = (names: readonly string[], advice: string) =>
      names.length === 0
        ? []
        : [
            `releases.${release.name}: no backup covers ${[...new Set(names)].join(", ")}. ` +
              `${site.backups ? advice : "Add a `backups` section, as docs/backups.md describes"}. ${allowAdvice(release.name, "no-backup")}.`,
          ];
    return [
      ...warning(claims, "Add `allReleases: true` to `backups`"),
      ...paths
        .filter((one) => one.release === release)
        .flatMap(({ folder, path }) => warning([folder], pathAdvice(site, release, path))),
    ];
  });
}
