import { type Host, type Site, withRole } from "../../inventory/site";
import { writablePaths } from "../releases/data/host-folders";
import type { Allowance } from "../releases/schema/allowances";
import { sharedFilesOf } from "../shared-files";
import { volumesDirectory } from "../volumes/plan";
import { writablePathsOn } from "../volumes/writable";
import { type HostBackupPlan, placeOf, planBackups } from "./plan";
import type { ReleaseBackup } from "./schema";
import { nodesOf, pathNodes } from "./volume-nodes";

/** The backups of releases. */
export interface ReleaseBackupsPlan {
  /** The plan of the host that backs them up. */
  readonly by: HostBackupPlan;
  /** The repository of the control plane that this host stands in for, which it writes to. @default absent: it uses its own */
  readonly borrowed?: Pick<HostBackupPlan, "repository" | "hostKey">;
  /** The nodes that copy volumes from their own disks into their own repositories. */
  readonly nodes: readonly string[];
  /** The directory that holds all volumes but the local ones. */
  readonly directory: string;
  /** By host: where applications could redirect the way to a `path`. */
  readonly writablePaths: Readonly<Record<string, readonly string[]>>;
  readonly releases: readonly ReleaseBackupPlan[];
}

export interface ReleaseBackupPlan extends ReleaseBackup {
  readonly namespace: string;
  readonly allow: readonly Allowance[];
  /** All its writable `path` volumes. An empty one may be a sign that a stop would erase data. */
  readonly paths: readonly string[];
  readonly pathNodes: ReturnType<typeof pathNodes>;
}

/** @returns undefined if `backups` names no release */
export function planReleaseBackups(site: Site): ReleaseBackupsPlan | undefined {
  const named = site.backups?.releases ?? [];
  if (named.length === 0) return undefined;
  // Not every control plane mounts a NAS.
  const mounting = sharedFilesOf(site)[0]?.hosts ?? [];
  const rank = (host: Host) => (mounting.includes(host) ? 0 : 1);
  const controlPlanes = withRole(site, "control-plane").toSorted((a, b) => rank(a) - rank(b));
  const plans = planBackups(site);
  const all = controlPlanes.flatMap((host) => plans.filter((plan) => plan.host === host));
  const by = all.find(({ host }) => host.state === "present") ?? all[0]!;
  const usual = controlPlanes[0]!;
  const isStandIn = usual !== by.host && usual.state !== "present";
  const readers = named
    .flatMap((backup) => Object.values(pathNodes(site, backup)))
    .map((node) => node ?? by.host.name);
  return {
    by,
    writablePaths: Object.fromEntries(
      site.hosts
        .filter(({ name }) => readers.includes(name))
        .map((host) => [host.name, writablePathsOn(site, host)]),
    ),
    ...(isStandIn && { borrowed: placeOf(site, by.host, site.backups!.to, usual) }),
    nodes: named.flatMap((one) => nodesOf(site, one)),
    directory: volumesDirectory(site),
    releases: named.map((backup) => {
      const release = site.releases.find(({ name }) => name === backup.name)!;
      const { namespace, programs = [], allow = [] } = release;
      const stopped = programs.filter(({ replicas }) => replicas === 0).map(({ pod }) => pod);
      const running = Object.entries(backup.before).filter(
        ([its]) => !programs.some(({ name, pod }) => name === its && stopped.includes(pod)),
      );
      return {
        ...backup,
        namespace,
        before: Object.fromEntries(running),
        allow,
        paths: writablePaths(site, release),
        pathNodes: pathNodes(site, backup),
      };
    }),
  };
}
