import { type Host, type Site, withRole } from "#inventory/site";
import type { Allowance } from "../../releases/schema/allowances";
import { sharedFilesOf } from "../shared-files";
import { sharedStorage } from "../volumes/live/folders";
import type { PathVolume } from "../volumes/model";
import { claimsVolumes, volumesDirectory } from "../volumes/plan";
import { writablePathsOn } from "../volumes/writable";
import { type HostBackupPlan, placeOf, planBackups } from "./plan";
import type { ReleaseBackup } from "./schema";
import { nodesOf, savedPaths } from "./volume-nodes";

/** The backups of releases. */
export interface ReleaseBackupsPlan {
  /** The plan of the host that backs them up. */
  readonly by: HostBackupPlan;
  /**
   * The repository of the control plane that this host stands in for, which it writes to. Borg's
   * encryption then relies on the server to keep the counters of the two clients apart.
   * @see "Attack model" in Borg's manual
   * @default absent: it uses its own
   */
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
  /** The `path` volumes in its backup. */
  readonly paths: readonly PathVolume[];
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
    .flatMap((backup) => savedPaths(site, backup))
    .map(({ location }) => (location === sharedStorage ? by.host.name : location));
  return {
    by,
    writablePaths: Object.fromEntries(
      site.hosts
        .filter(({ name }) => readers.includes(name))
        .map((host) => [host.name, writablePathsOn(site, host)]),
    ),
    ...(isStandIn && { borrowed: placeOf(site, by.host, site.backups!.to, usual) }),
    nodes: named.flatMap((backup) => nodesOf(site, backup)),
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
        paths: savedPaths(site, backup),
        // Its paths may be `none`, or in the backup of another release.
        ...(release.programs && !claimsVolumes(release) && { mayBeStateless: true as const }),
      };
    }),
  };
}
