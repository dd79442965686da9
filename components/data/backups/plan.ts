import { type Host, mountingHosts, type Site, withRole } from "#inventory/site";
import { isWithin } from "#inventory/validate/mounts";
import type { ComponentFault } from "../../common/refuse";
import { lastingSecretAdvice, type Secrets } from "../../common/secrets";
import { sharedFilesOf } from "../shared-files";
import { alias, home } from "./live/places";
import type { Backups, OwnFolder, Target } from "./schema";
import { nodesOf } from "./volume-nodes";

/** The backups of one host. */
export interface HostBackupPlan {
  readonly host: Host;
  /** Borg's name of its repository. */
  readonly repository: string;
  /**
   * The managed backup server, which may be the host itself. @default absent: an external server
   */
  readonly server?: Host;
  /** SSH host key of the backup server. */
  readonly hostKey: string;
  readonly folders: readonly string[];
  /** Folders inside those that are left out. */
  readonly exclude: readonly string[];
  /** Whether a snapshot of the cluster is a part of it. */
  readonly cluster: boolean;
  /** Whether the host mounts the CephFS. */
  readonly readsCephfs: boolean;
}

/** What a cluster is restored from: its snapshot, its keys, and Croft's record of the node. */
export const clusterFolders = [`${home}/cluster`, "/etc/kubernetes", "/var/lib/croft/kubernetes"];

/** What the backup of a whole machine leaves out. */
const transient = [
  ...["/dev", "/proc", "/run", "/sys", "/tmp", "/var/tmp", "/var/lib/lxcfs"],
  ...["/swap.img", "/swapfile", "/var/swap"],
  // Downloaded again.
  ...["/snap", "/var/cache", "/var/lib/containerd", "/var/lib/containers/storage/overlay"],
  // Volumes are mounted here a second time.
  ...["/var/lib/kubelet/plugins", "/var/lib/kubelet/pods"],
  // A copy of a running etcd's files does not start. The cluster's snapshot is backed up instead.
  "/var/lib/etcd",
];

/**
 * One plan for each host that has something to back up, in name order; none for a site without a
 * `backups` section. Each has a repository of its own: Borg locks one for the duration of a backup,
 * and no host should read another one's.
 */
export function planBackups(site: Site): readonly HostBackupPlan[] {
  const { backups } = site;
  if (backups === undefined) return [];
  const readers = (backups.releases ?? []).flatMap((backup) => nodesOf(site, backup));
  return site.hosts
    .map((host): HostBackupPlan => {
      const place = placeOf(site, host, backups.to);
      const sources = sourcesOf(site, host, backups);
      const cluster = host === firstPresent(withRole(site, "control-plane"));
      const folders = [...sources.folders, ...(cluster ? clusterFolders : [])];
      // The volumes on its disks need its repository.
      if (folders.length === 0 && readers.includes(host.name)) folders.push("/etc/fstab");
      const readsCephfs = site.storage !== undefined && mountingHosts(site.hosts).includes(host);
      const exclude = [...sources.exclude, ...exclusionsOf(site, host, backups)];
      return { host, ...place, folders, exclude, cluster, readsCephfs };
    })
    .filter(({ folders }) => folders.length > 0);
}

/**
 * The plan of the host whose repository also has the backups of the state: preferably a backup
 * server, because any other host needs an SSH key to reach its repository, and that key is in the
 * state.
 */
export function stateBackupPlan(plans: readonly HostBackupPlan[]): HostBackupPlan | undefined {
  const present = plans.filter(({ host }) => host.state === "present");
  return present.find(({ host, server }) => host === server) ?? present[0];
}

/** Hosts that have the repositories' folder locally, in name order. */
export function backupServers({ hosts }: Site, { host }: OwnFolder): readonly Host[] {
  return host === undefined ? mountingHosts(hosts) : hosts.filter(({ name }) => name === host);
}

/** Those of them that are declared present; none with an external server. */
export function presentServers(site: Site): Host[] {
  const to = site.backups?.to;
  return to && "folder" in to
    ? backupServers(site, to).filter(({ state }) => state === "present")
    : [];
}

/** Only a host that backs something up gets it. */
export const hasPassphrase = (site: Site, host: Host) =>
  planBackups(site).some((plan) => plan.host === host);

/** How a host reaches a repository, by default its own. */
export function placeOf(site: Site, host: Host, to: Target, owner = host) {
  if ("url" in to) return { repository: `${to.url}/${owner.name}`, hostKey: to.hostKey };
  if ("repositories" in to) {
    const { url, hostKey } = to.repositories[owner.name]!;
    return { repository: url, hostKey };
  }
  const all = backupServers(site, to);
  const server = all.includes(host) ? host : firstPresent(all)!;
  const prefix = server === host ? "" : `ssh://${alias}`;
  return { repository: `${prefix}${to.folder}/${owner.name}`, server, hostKey: server.hostKey };
}

/** Each shared filesystem is backed up by only one host. */
function sourcesOf(site: Site, host: Host, { folders, to }: Backups) {
  const others = shared(site).flatMap(({ mountPoint, by }) => (by === host ? [] : [mountPoint]));
  const own = folders.filter((folder) => !others.some((mount) => isWithin(folder, mount)));
  if (!folders.includes("/")) {
    const exclude = others.filter((mount) => folders.some((folder) => isWithin(mount, folder)));
    return { folders: own, exclude };
  }
  const unnamed = transient.filter((path) => !folders.some((folder) => isWithin(folder, path)));
  const kept = "folder" in to ? pathsTo(site, host, to) : [];
  return { folders: own, exclude: [...unnamed, ...others, ...kept] };
}

/** The host that exports a folder over NFS has its files a second time, outside the mount point. */
function exclusionsOf(site: Site, host: Host, { exclude = [] }: Backups): string[] {
  const exported = sharedFilesOf(site).flatMap(({ origin, mountPoint }) =>
    origin?.host === host
      ? exclude
          .filter((excluded) => isWithin(excluded, mountPoint))
          .map((excluded) => origin.directory + excluded.slice(mountPoint.length))
      : [],
  );
  return [...new Set([...exclude, ...exported])];
}

/**
 * Where a host sees the folder with the repositories. A folder that a host exports over NFS has two
 * paths.
 */
function pathsTo(site: Site, host: Host, to: OwnFolder): string[] {
  const { folder } = to;
  for (const { origin, mountPoint } of sharedFilesOf(site)) {
    const roots = origin === undefined ? [] : [...new Set([origin.directory, mountPoint])];
    const root = roots.find((root) => isWithin(folder, root));
    if (root !== undefined) return roots.map((candidate) => candidate + folder.slice(root.length));
  }
  const isShared = shared(site).some(({ mountPoint }) => isWithin(folder, mountPoint));
  return isShared || to.host === host.name ? [folder] : [];
}

/** The shared filesystems, and the host that backs up each. */
function shared(site: Site): { readonly mountPoint: string; readonly by: Host | undefined }[] {
  return sharedFilesOf(site).map(({ mountPoint, hosts, origin }) => ({
    mountPoint,
    by: hosts.find((host) => host === origin?.host) ?? firstPresent(hosts),
  }));
}

function firstPresent(hosts: readonly Host[]): Host | undefined {
  return hosts.find(({ state }) => state === "present") ?? hosts[0];
}

/** The name of the stack secret that encrypts the backups. */
export const passphraseSetting = "backupPassphrase";

export function passphraseFaults({ backups }: Site, secrets: Secrets): ComponentFault[] {
  if (backups === undefined || secrets.get(passphraseSetting)) return [];
  const reason = `there is no passphrase to encrypt them with; ${lastingSecretAdvice(passphraseSetting)}, and keep a copy of it outside this site`;
  return [{ path: "backups", reason }];
}
