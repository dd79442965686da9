import { type Site, withRole } from "#inventory/site";
import { UsageError } from "#inventory/usage-error";
import { accessOf } from "#provider/access";
import type { Release } from "../../releases/schema";
import {
  findFolders,
  findLocalFolders,
  type Folders,
  foldersScript,
  type Location,
  sharedStorage,
} from "../volumes/live/folders";
import { locationOf } from "../volumes/live/local-disk";
import { unmountedFaults } from "../volumes/live/mount-check";
import { isClaim, volumesOf } from "../volumes/model";
import { placeAt } from "../volumes/places";
import { claimFolder, planVolumes, volumeHosts, volumesDirectory } from "../volumes/plan";
import type { DataContext } from "../lifecycle/context";
import { runStep } from "../lifecycle/steps";
import { controlPlane } from "./with-lease";

/**
 * Where the inventory declares a release's volumes with a size, by "NAMESPACE/NAME". Those of a
 * chart are its rendered claims.
 */
export function declaredLocations(site: Site, release: Release): Map<string, Location> {
  const claims = volumesOf(site, release).filter(isClaim);
  return new Map(claims.map(({ claim, location }) => [claim, location]));
}

/**
 * Where the cluster has them. This differs from an edit of the inventory until the `pulumi up`
 * after it.
 */
export async function currentLocations(
  release: Release,
  context: DataContext,
): Promise<Map<string, Location>> {
  const access = await controlPlane(context);
  if (access === undefined) return new Map();
  const { name, namespace } = release;
  const request = { step: "volumes", release: name, namespace, arguments: {} } as const;
  const nodes = Object.entries(await runStep(context.session, access, request));
  const hosts = context.site.hosts.filter((host) => nodes.some(([, node]) => node === host.name));
  const folders = await findLocalFolders(context.session, hosts.map(accessOf));
  return new Map(
    nodes.map(([volume, host]) => {
      const claim = `${namespace}/${volume}`;
      return [
        claim,
        host ? locationOf({ host, disk: folders.get(host)?.get(claim)?.disk }) : sharedStorage,
      ];
    }),
  );
}

/** The claims that a chart shares with other releases and does not own, each with its owner. */
export async function otherOwners(
  { name, namespace, chart }: Release,
  context: DataContext,
): Promise<Record<string, string>> {
  const access = chart && (await controlPlane(context));
  return access
    ? runStep(context.session, access, {
        step: "other_owners",
        release: name,
        namespace,
        arguments: {},
      })
    : {};
}

/**
 * What shared storage has of these claims, and what each host that is on has of any local volume.
 */
export function surveyFolders(
  claims: readonly string[],
  { site, session }: DataContext,
): Promise<Folders> {
  const locations = {
    directory: volumesDirectory(site),
    volumeHosts: planVolumes(site) ? volumeHosts(site).map(accessOf) : [],
    workers: site.hosts.map(accessOf),
  };
  return findFolders(session, locations, claims);
}

/**
 * @param isArriving whether it is elsewhere at present, so that its `data` may still be a link to a
 * lost disk
 * @throws UsageError if a claim cannot be written on the node that is to have it
 */
export async function requireWritable(
  location: Location,
  claim: string,
  { site, session }: DataContext,
  isArriving = false,
): Promise<void> {
  if (location === sharedStorage) return;
  const { host, folder, parent } = placeAt(site, location, claim);
  if (host.state !== "present")
    throw new UsageError(
      `${claim} is to be on ${host.name}, which is declared ${host.state}; write another \`host\` for its container first`,
    );
  const [fault] = await unmountedFaults(session, accessOf(host), [isArriving ? parent : folder]);
  if (fault !== undefined) throw new UsageError(fault);
}

/** Makes the workers notice that the `data` of these shared claims were exchanged. */
export async function refreshShared(
  claims: readonly string[],
  context: DataContext,
): Promise<void> {
  await Promise.all(
    claims.map((claim) => refreshFolder(claimFolder(context.site, claim), context)),
  );
}

/** The same for any folder or file on shared storage. */
export async function refreshFolder(folder: string, { site, session }: DataContext): Promise<void> {
  const script = { text: foldersScript("refresh_folder"), vars: { folder } };
  const workers = withRole(site, "worker").filter(({ state }) => state === "present");
  // An unreachable worker gets no pod, so its failure is ignored.
  await Promise.allSettled(workers.map((host) => session.probe(accessOf(host), script)));
}
