/** What `backups` says about a volume or a folder. */
import type { Site } from "#inventory/site";
import { isWithin } from "#inventory/validate/mounts";

/**
 * How data get into a backup:
 * - `paused`, `stopped` and `live`: with their own release, which is paused, is stopped or keeps
 *   running meanwhile.
 * - `folder`: as a part of a folder in the backup of a host, or of another release.
 * - `none`: the inventory says that they need none.
 * - `uncovered`: they do not, and nobody has decided that.
 *
 * No mode uses a CephFS snapshot, in which files that are deleted afterwards can become unreadable.
 */
export type Coverage = "paused" | "stopped" | "live" | "folder" | "none" | "uncovered";

export const isBackedUp = (coverage: Coverage) => coverage !== "none" && coverage !== "uncovered";

/** Whether they are in the backups of their own release. */
export const isWithRelease = (coverage: Coverage) =>
  ["paused", "stopped", "live"].includes(coverage);

export const backupOf = ({ backups }: Site, release: string | undefined) =>
  backups?.releases?.find(({ name }) => name === release);

/**
 * What the inventory says about a volume, without the default.
 * @param key a volume's name, or its `path`
 */
export function declaredMode(site: Site, release: string | undefined, key: string) {
  const { volumes = {} } = backupOf(site, release) ?? {};
  return Object.hasOwn(volumes, key) ? volumes[key] : undefined;
}

/**
 * @param release undefined for a volume that none is known to own
 * @param key a claim's name
 * @param isInFolder whether another backup has a folder that contains it
 */
export function coverageOf(
  site: Site,
  release: string | undefined,
  key: string,
  isInFolder: boolean,
): Coverage {
  const usual = backupOf(site, release) ? "paused" : "uncovered";
  const mode = declaredMode(site, release, key) ?? usual;
  return isInFolder && !isBackedUp(mode) ? "folder" : mode;
}

const systemTrees = new RegExp(
  "^/(boot|dev|lib|proc|run|sys|tmp|opt/cni|usr/(lib|s?bin|share/zoneinfo)|var/(cache|log|run|tmp)|" +
    "var/lib/(ceph|cni|containerd|containers|croft|dbus|docker|etcd|kubelet|systemd)|" +
    "etc/(cni|containerd|croft|kubernetes|ssh|ssl|systemd))(/|$)",
);
const systemFiles =
  /^\/(|etc|usr|var|var\/lib|etc\/(group|hosts|localtime|machine-id|passwd|resolv\.conf|timezone))$|^\/.*\.sock(et)?$/;

/**
 * Whether a `path` belongs to the machine, or is a socket, and so has no data of an application.
 */
export const isSystemPath = (path: string) => systemTrees.test(path) || systemFiles.test(path);

/** The entry of `backups.exclude` that contains a path. */
export const exclusionOf = ({ backups }: Site, path: string) =>
  backups?.exclude?.find((folder) => isWithin(path, folder));

/** Whether the hosts' own backups have a folder, which may have several paths. */
export function isInFolders(site: Site, ...paths: readonly string[]): boolean {
  if (paths.some((path) => exclusionOf(site, path))) return false;
  return (site.backups?.folders ?? []).some(
    (folder) => folder === "/" || paths.some((path) => isWithin(path, folder)),
  );
}
