import { sponsor, standings } from "../components/kubernetes/live/membership/members";
import { nodeConstants } from "../components/kubernetes/live/shell";
import { stopScriptSeconds } from "../components/kubernetes/live/pods/stopping";
import { leaseConstants, renewSeconds } from "../components/releases/live/lease";
import { isWithin } from "../components/releases/containers";
import type { Release } from "../components/releases/schema";
import { type SharedFiles, sharedFilesOf } from "../components/shared-files";
import { planVolumes } from "../components/volumes/plan";
import { type Host, isNode, type Site, withRole } from "../inventory/site";
import { didYouMean } from "../inventory/suggest";
import { accessOf, type HostAccess } from "../provider/access";
import { poll } from "../provider/poll";
import { shellScripts } from "../provider/shell-file";
import { rows } from "../provider/text";
import { UsageError } from "./command-line";
import type { SiteContext } from "./site";

const script = shellScripts(__dirname, "../components/releases/live/hold.sh", {
  ...nodeConstants,
  ...leaseConstants,
});

/** Where the data of a volume are. */
export interface Place {
  /** One that has the folder, on its own disk if any does. */
  readonly host: Host;
  readonly folder: string;
  /** What must be mounted there, or the folder is another one. @default absent: nothing */
  readonly mountPoint?: string;
  /** @default absent: the volume is a `path` */
  readonly claim?: string;
}

/** A volume as one program has it. Programs that share one have the same place. */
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

/** Those that the inventory names, so none of a chart. */
export function volumesOf(site: Site, { namespace, programs = [] }: Release): ReleaseVolume[] {
  return programs.flatMap(({ name: program, pod, volumes }) =>
    volumes.map((volume) => ({
      program,
      mountPath: volume.mountPath,
      ...("claim" in volume
        ? placeOfClaim(site, namespace, volume.claim)
        : placeOfPath(site, volume.path, programs.find(({ name }) => name === pod)?.host)),
    })),
  );
}

/** Only for a site with volumes. */
export function placeOfClaim(site: Site, namespace: string, claim: string): Place {
  const folder = `${planVolumes(site)!.directory}/${namespace}/${claim}/data`;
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

/** The names of its claims as the cluster has them, also of a chart. */
export async function claimsOf(release: Release, context: SiteContext): Promise<string[]> {
  return [...new Set(await inCluster("release_claims", release, context))].sort();
}

/**
 * Stops the release's Deployments and StatefulSets, does the work when their pods have ended, and starts them again.
 *
 * If the work fails or is killed, the release stays still, since its data may be half written. The numbers of its pods are
 * noted in the cluster, so the next call starts it at its end. A preview shows it as drift.
 */
export async function whileStill<T>(
  release: Release,
  context: SiteContext,
  work: () => Promise<T>,
): Promise<T> {
  const { name } = release;
  const begun = Date.now();
  const advice = "until this command has run to its end, or `pulumi up` starts it as it is";
  const held = await inCluster("hold_release", release, context).catch((error: unknown) => {
    context.say(`${name} may stand still ${advice}.`);
    throw error;
  });
  if (held.length === 0) return work();
  context.say(`${name} stands still ${advice}.`);
  const result = await work();
  await inCluster("resume_release", release, context);
  context.say(`${name} starts again, after ${Math.round((Date.now() - begun) / 1000)} s.`);
  return result;
}

/** Does the work while a Lease in the cluster makes `pulumi up` wait. If this process dies, the Lease expires. */
export async function whileLeased<T>(
  release: Release,
  context: SiteContext,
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

/** Waits until all pods of the release are ready. @returns the workloads that still lack some when the time is over */
export async function awaitReady(
  release: Release,
  context: SiteContext,
  seconds: number,
): Promise<string[]> {
  let unready: string[] = [];
  const look = async () => {
    unready = await inCluster("unready_workloads", release, context);
    return unready.length === 0 || undefined;
  };
  await poll(context.session, seconds, look, 2);
  return unready;
}

/** The lines that a function prints; none before the site has a cluster. */
async function inCluster(step: string, { name, namespace }: Release, context: SiteContext) {
  const access = await controlPlane(context);
  if (access === undefined) return [];
  const vars = { release: name, namespace, holder: "command" };
  const options = { timeoutSeconds: stopScriptSeconds };
  return rows((await context.session.run(access, { text: script(step), vars }, options)).stdout);
}

/** Undefined only if all say that they are in no cluster: pods go on writing while the API is down. */
async function controlPlane({ site, session }: SiteContext): Promise<HostAccess | undefined> {
  const all = withRole(site, "control-plane").map(accessOf);
  const { found, unreachable } = await standings(session, all);
  if (unreachable.length === 0 && !found.some(({ member }) => member)) return undefined;
  return found.find(({ member, ready }) => member && ready)?.access ?? sponsor(session, all);
}
