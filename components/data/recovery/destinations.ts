import type { Host, Site } from "#inventory/site";
import { command } from "#inventory/suggest";
import { UsageError } from "#inventory/usage-error";
import type { Release } from "../../releases/schema";
import { hasData, type Location, sharedStorage } from "../volumes/live/folders";
import { parseLocation } from "../volumes/live/local-disk";
import { localVolumes } from "../volumes/local";
import { volumeNamed } from "../volumes/model";
import { placeAt, sharedFilesAt } from "../volumes/places";
import { volumeHosts, volumesDirectory } from "../volumes/plan";
import type { DataContext } from "../lifecycle/context";
import { currentLocations, declaredLocations, requireWritable, surveyFolders } from "./locations";

/** Where one volume is restored. */
export interface Destination {
  /** The claim's name, or the `path`. */
  readonly name: string;
  readonly location: Location;
  readonly host: Host;
  /**
   * The volume's folder on that host is DIRECTORY/NAMESPACE/NAME. That of a `path` is this itself.
   */
  readonly directory: string;
  /**
   * Whether the cluster does not mount it there yet, so that it takes a `pulumi up` to start the
   * release.
   */
  readonly isNew: boolean;
}

/**
 * The volumes of a release that can be restored: those that the cluster has, and the local ones.
 * Each goes where the inventory declares it.
 * @param reader the host that reads the backup
 * @throws UsageError if one of them has to be moved first, or cannot be written
 */
export async function destinationsOf(
  release: Release,
  reader: Host,
  stack: string,
  context: DataContext,
): Promise<Destination[]> {
  const { site } = context;
  const current = await currentLocations(release, context);
  const declared = [...declaredLocations(site, release)].filter(
    ([claim, location]) => location !== sharedStorage || current.has(claim),
  );
  // A local volume that is no longer declared may be on a host that has left.
  const local = localVolumes(site).map(({ claim }) => claim);
  const ofCluster = [...current].filter(
    ([claim, location]) => location === sharedStorage || local.includes(claim),
  );
  const all = [...new Map([...ofCluster, ...declared])].sort();
  const changed = all
    .filter(([claim, to]) => (current.get(claim) ?? to) !== to)
    .map(([destination]) => destination);
  const folders = changed.length === 0 ? new Map() : await surveyFolders(changed, context);
  for (const claim of changed) {
    const from = current.get(claim)!;
    const state = site.hosts.find(({ name }) => name === parseLocation(from).host)?.state;
    if (
      from === sharedStorage ||
      state === "stopped" ||
      (state === "present" && hasData(folders, from, claim))
    )
      throw new UsageError(
        `${claim} is still on ${from}; undo the edit of the inventory, or run \`${command("move", `--stack ${stack}`)}\` first`,
      );
  }
  for (const [claim, location] of all)
    await requireWritable(location, claim, context, changed.includes(claim));
  return all.map(([claim, location]) => ({
    ...destinationOfClaim(site, claim, location, reader),
    isNew: current.get(claim) !== location,
  }));
}

/** @param claim "NAMESPACE/NAME" */
export function destinationOfClaim(
  site: Site,
  claim: string,
  location: Location,
  reader: Host,
): Omit<Destination, "isNew"> {
  const { host, parent } = placeAt(site, location, claim);
  const where =
    location === sharedStorage && volumeHosts(site).includes(reader)
      ? { host: reader, directory: volumesDirectory(site) }
      : { host, directory: parent.slice(0, -claim.length - 1) };
  return { name: claim.split("/")[1]!, location, ...where };
}

/** Where a `path` is restored; undefined if the release no longer mounts it. */
export function destinationOfPath(
  site: Site,
  release: Release,
  path: string,
  reader: Host,
): Destination | undefined {
  const volume = volumeNamed(site, release, path);
  if (volume === undefined) return undefined;
  const where = sharedFilesAt(site, path)?.hosts.includes(reader)
    ? { host: reader, directory: path }
    : { host: volume.host, directory: volume.folder };
  return { name: path, location: volume.location, ...where, isNew: false };
}
