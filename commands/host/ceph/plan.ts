/** What the replacement of hosts means for Ceph; pure. */
import { isBackedUp, isInFolders } from "#components/data/volumes/backup-modes";
import { siteVolumes } from "#components/data/volumes/model";
import { listNames } from "#components/common/units";
import type { ClusterFacts } from "#components/storage/live/facts";
import { leavingOsds } from "#components/storage/live/replacement";
import { planStorage } from "#components/storage/plan";
import { type Host, type Site, withRole } from "#inventory/site";
import { command } from "#inventory/suggest";
import { isWithin } from "#inventory/validate/mounts";
import { accessOf } from "#provider/access";
import { resourcesIn } from "../../stack-state";

export interface CephPlan {
  /** Whether all storage hosts are dead, so that a new cluster is created. */
  readonly isNew: boolean;
  /** The UUIDs of the OSDs whose disks are in the new machines. */
  readonly keptOsds: readonly string[];
}

/** The storage hosts and the tiebreaker, as far as they are declared present. */
export const cephHostsOf = (site: Site): Host[] =>
  planStorage(site)?.hosts.filter(({ state }) => state === "present") ?? [];

export const membersOf = (site: Site) => cephHostsOf(site).map(accessOf);

/** Those of the names that are of Ceph's hosts. */
export const inCeph = (site: Site, names: readonly string[]): string[] =>
  names.filter((name) => planStorage(site)?.hosts.some((host) => host.name === name));

/** Undefined if no run has created Ceph yet. @param state as exported */
export function storedFsid(state: string): string | undefined {
  const cluster = resourcesIn(state).find(({ type }) => type.endsWith(":CephCluster"));
  return cluster?.inputs?.["fsid"] as string | undefined;
}

/** The last resort, for a cluster that cannot be repaired. */
function startingAnew(site: Site): string {
  const machines = withRole(site, "storage").map(({ name, user }) => `${name} ${user}@ADDRESS`);
  return (
    "To give up Ceph's data for the backups, reinstall all its hosts, and run " +
    `\`${command("host", `replace ${machines.join(" ")}`)}\`.`
  );
}

export const noQuorum = (site: Site, fsid: string): string =>
  "Nothing was changed, since Ceph's monitors have no quorum. Start more of its hosts, and run this again. If most monitors are " +
  "lost and one is left, follow docs/recovery/lost-site.md#most-control-planes-are-lost first. " +
  `${startingAnew(site)} On a host that you keep, run \`cephadm rm-cluster --force --fsid ${fsid}\` instead.`;

/**
 * Why new disks would not bring all data back; undefined if Ceph has a copy of everything.
 * @param keptOsds as in `CephPlan`
 */
export function lostDataFault(
  site: Site,
  facts: Pick<ClusterFacts, "osds" | "pools" | "inactive">,
  replaced: readonly string[],
  keptOsds: readonly string[],
): string | undefined {
  const leaving = leavingOsds(facts, replaced, keptOsds);
  const missing = facts.osds.filter(
    (osd) => leaving.includes(osd) || (!osd.up && !keptOsds.includes(osd.uuid)),
  );
  const hosts = [...new Set(missing.map(({ machine }) => machine))].map((name) => ({ name }));
  const copies = Math.min(...facts.pools.map(({ size }) => size));
  if (facts.inactive === 0 || hosts.length < copies) return undefined;
  return (
    `Nothing was changed, since ${facts.inactive} of Ceph's placement groups are not active, and may have no copy outside the disks ` +
    `of ${listNames(hosts)}. Start such a host, or put its disks into its new machine, and run this again. ${startingAnew(site)}`
  );
}

/** Whether the repositories are on the CephFS. */
export function hasBackupsOnCeph({ backups, storage }: Site): boolean {
  if (!backups || !storage || !("folder" in backups.to)) return false;
  return isWithin(backups.to.folder, storage.filesystem.mountPoint);
}

/** What a new Ceph does not get back, a line each. */
export function withoutBackup(site: Site): string[] {
  const { filesystem, objects, virtualDisks = [] } = site.storage!;
  const { mountPoint } = filesystem;
  const volumes = siteVolumes(site).filter((volume) => volume.mountPoint === mountPoint);
  const withoutRelease = (description: string, folder: string) =>
    isInFolders(site, folder)
      ? `${description}, until you restore it with \`${command("restore", `HOST ${folder}`)}\``
      : description;
  return [
    ...(hasBackupsOnCeph(site) ? ["the backups themselves, except their copy in a bucket"] : []),
    ...volumes
      .filter(({ coverage }) => !isBackedUp(coverage))
      .map(({ name, release }) => `${name} of ${release.name}`),
    ...virtualDisks.map((disk) => withoutRelease(`the virtual disk ${disk.name}`, disk.mountPoint)),
    ...(objects?.users.map((user) => `the buckets of ${user}`) ?? []),
    withoutRelease(`whatever ${mountPoint} has outside the volumes of releases`, mountPoint),
  ];
}
