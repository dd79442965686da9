import { readyControlPlane, controlPlaneStatuses } from "../../kubernetes/live/membership/members";
import { nodeConstants } from "../../kubernetes/live/shell";
import { stopScriptSeconds } from "../../kubernetes/live/pods/stopping";
import { leaseConstants, renewSeconds } from "../../releases/live/lease";
import { isWithin } from "../../releases/containers/containers";
import type { Release } from "../../releases/schema";
import { type SharedFiles, sharedFilesOf } from "../../shared-files";
import { folderConstants } from "../../volumes/live/folders";
import { localFolder } from "../../volumes/live/local-disk";
import { workerOf } from "../../volumes/local";
import { claimFolder } from "../../volumes/plan";
import { type Host, isNode, type Site, withRole } from "../../../inventory/site";
import { didYouMean } from "../../../inventory/suggest";
import { accessOf, type HostAccess } from "../../../provider/access";
import { poll } from "../../../provider/poll";
import { shellScripts } from "../../../provider/shell-file";
import { rows } from "../../../provider/text";
import { UsageError } from "../../../inventory/usage-error";
import type { DataContext } from "../context";

const script = shellScripts(__dirname, "../../releases/live/hold.sh", {
  ...nodeConstants,
  ...leaseConstants,
  ...folderConstants,
});

/** Where the data of a volume are. */
export interface Place {
  /** A host that has the folder, preferably on its own disk. */
  readonly host: Host;
  readonly folder: string;
  /** The filesystem that must be mounted for `folder` to be the right one. @default absent: none */
  readonly mountPoint?: string;
  /** @default absent: the volume is a `path` */
  readonly claim?: string;
}

/** A volume as one container mounts it. Containers that share a volume have the same place. */
export interface ReleaseVolume extends Place {
  readonly program: string;
  readonly mountPath: string;
}

/** @throws UsageError */
export function releaseNamed({ releases }: Site, name: string): Release {
  const release = releases.find((one) => one.name === name);
  if (release !== undefined) return release;
  const names = releases.map((one) => one.name);
  const advice = names.length === 0 ? "write it into the inventory first" : didYouMean(name, names);
  throw new UsageError(`there is no release ${name}; ${advice}`);
}

/** The volumes that the inventory declares, so none for a chart. */
export function volumesOf(site: Site, release: Release): ReleaseVolume[] {
  const { namespace, programs = [] } = release;
  return programs.flatMap(({ name: program, pod, volumes }) =>
    volumes.map((volume) => ({
      program,
      mountPath: volume.mountPath,
      ...("path" in volume
        ? placeOfPath(site, volume.path, programs.find(({ name }) => name === pod)?.host)
        : "local" in volume
          ? placeOfLocal(site, workerOf(site, release, { pod })!, namespace, volume.claim)
          : placeOfClaim(site, namespace, volume.claim)),
    })),
  );
}

/** @param host a name of the inventory */
export function placeOfLocal(site: Site, host: string, namespace: string, claim: string): Place {
  const folder = localFolder(`${namespace}/${claim}`);
  return { host: site.hosts.find(({ name }) => name === host)!, folder, claim };
}

/** Of a volume that is not local. */
export function placeOfClaim(site: Site, namespace: string, claim: string): Place {
  const folder = claimFolder(site, `${namespace}/${claim}`);
  return { ...placeOfPath(site, folder, site.hosts.find(isNode)?.name), claim };
}

function placeOfPath(site: Site, folder: string, host: string | undefined): Place {
  const shared = sharedFilesOf(site).find(({ mountPoint }) => isWithin(folder, mountPoint));
  if (shared !== undefined) return placeOn(shared, folder);
  const own = site.hosts.find(({ name }) => name === host) ?? withRole(site, "worker")[0]!;
  return { host: own, folder };
}

function placeOn({ origin, mountPoint, hosts }: SharedFiles, folder: string): Place {
  if (origin !== undefined)
    return { host: origin.host, folder: origin.directory + folder.slice(mountPoint.length) };
  return { host: hosts.find(({ state }) => state === "present") ?? hosts[0]!, folder, mountPoint };
}

/** The names of the release's PersistentVolumeClaims, read from the cluster, so this also works for a chart. */
export async function claimsOf(release: Release, context: DataContext): Promise<string[]> {
  return [...new Set(await inCluster("release_claims", release, context))].sort();
}

/** The names of the local volumes that its pods mount, each with its node, likewise from the cluster. */
export async function localClaimsOf(release: Release, context: DataContext) {
  const lines = await inCluster("local_volumes", release, context);
  return lines.map((line) => line.split(":") as [name: string, node: string]);
}

/** The variable `offline_nodes` of hold.sh. */
export function offlineNodes({ hosts }: Site): string {
  return hosts.flatMap(({ name, state }) => (state === "offline" ? name : [])).join(" ");
}

/**
 * Suspends the release's jobs, scales its Deployments and StatefulSets to zero, does the work once their pods are gone, and scales them up.
 *
 * If the work fails or is killed, the release stays stopped, since its data may be half written. The replica counts are
 * recorded in the cluster, so the next call restores them when it finishes. A preview shows the stopped release as drift.
 */
export async function whileStopped<T>(
  release: Release,
  context: DataContext,
  work: () => Promise<T>,
): Promise<T> {
  const { name } = release;
  const begun = Date.now();
  const advice = "until this command has finished, or `pulumi up` starts it as it is";
  const held = await hold(release, context).catch((error: unknown) => {
    context.say(`${name} may stay stopped ${advice}.`);
    throw error;
  });
  if (held.length === 0) return work();
  context.say(`${name} is stopped ${advice}.`);
  const result = await work();
  await inCluster("resume_release", release, context);
  context.say(`${name} starts again, after ${Math.round((Date.now() - begun) / 1000)} s.`);
  return result;
}

/** @returns what it holds */
async function hold(release: Release, context: DataContext): Promise<string[]> {
  // A step of its own, since a run may use up the timeout of one.
  if (release.programs?.some(({ schedule }) => schedule !== undefined)) {
    context.say(
      `Suspending the jobs of ${release.name}, and waiting for their runs to end. ` +
        `\`kubectl -n ${release.namespace} get jobs\` lists them.`,
    );
    await inCluster("hold_jobs", release, context);
  }
  return inCluster("hold_release", release, context);
}

/** Does the work while a Lease in the cluster makes `pulumi up` wait. If this process dies, the Lease expires. */
export async function whileLeased<T>(
  release: Release,
  context: DataContext,
  work: () => Promise<T>,
): Promise<T> {
  // Before the first `pulumi up`, the release has no namespace, and nothing to protect.
  const step = (name: string) => inCluster(name, release, context).catch(() => undefined);
  let renewing = step("renew_lease");
  await renewing;
  const timer = setInterval(() => {
    renewing = renewing.then(() => step("renew_lease"));
  }, renewSeconds * 1000);
  try {
    return await work();
  } finally {
    clearInterval(timer);
    await renewing;
    await step("drop_lease");
  }
}

/** Waits until all pods of the release are ready. @returns the workloads that are still not ready at the timeout */
export async function awaitReady(
  release: Release,
  context: DataContext,
  seconds: number,
): Promise<string[]> {
  let unready: string[] = [];
  const check = async () => {
    unready = await inCluster("unready_workloads", release, context);
    return unready.length === 0 || undefined;
  };
  await poll(context.session, seconds, check, 2);
  return unready;
}

/** Runs a function of hold.sh on a control plane. @returns the lines that it prints; none if there is no cluster yet */
async function inCluster(step: string, { name, namespace }: Release, context: DataContext) {
  const access = await controlPlane(context);
  if (access === undefined) return [];
  const vars = {
    release: name,
    namespace,
    holder: "command",
    offline_nodes: offlineNodes(context.site),
  };
  const options = { timeoutSeconds: stopScriptSeconds };
  return rows((await context.session.run(access, { text: script(step), vars }, options)).stdout);
}

/** Undefined only if every control plane reports that it is in no cluster: pods keep writing while the API is down. */
async function controlPlane({ site, session }: DataContext): Promise<HostAccess | undefined> {
  const all = withRole(site, "control-plane").map(accessOf);
  const { found, unreachable } = await controlPlaneStatuses(session, all);
  if (unreachable.length === 0 && !found.some(({ member }) => member)) return undefined;
  return (
    found.find(({ member, ready }) => member && ready)?.access ?? readyControlPlane(session, all)
  );
}
