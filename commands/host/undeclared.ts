/** Finds the data on former machines that the inventory does not declare. */
import { posix } from "node:path";
import { isHostPath } from "../../components/data/recovery/contents";
import {
  findFolders,
  type Folders,
  sharedStorage,
} from "../../components/data/volumes/live/folders";
import { isClaim, siteVolumes, undeclaredClaims } from "../../components/data/volumes/model";
import { placeAt, sharedFilesAt } from "../../components/data/volumes/places";
import { storedMounts } from "../../components/releases/data/mounts";
import type { Host, Site } from "../../inventory/site";
import { isWithin } from "../../inventory/validate/mounts";
import { accessOf } from "../../provider/access";
import type { SiteContext } from "../site";
import type { Situation } from "./survey";
import { type HostFolder, isOfSystem, sourceOf, type Transfer } from "./transfers";

export interface Undeclared extends HostFolder {
  /** For people. */
  readonly description: string;
  /** False if the new machine must not get it, so that it is only named. */
  readonly mayBeCopied: boolean;
}

/** A `path` that a release has mounted. */
export interface FormerPath {
  readonly release: string;
  readonly path: string;
}

/**
 * It reads the disks, the state, and the backups of removed releases, since only those still know
 * their paths.
 */
export async function findUndeclared(
  { transfers, stored, running, backups }: Situation,
  { site, session }: SiteContext,
): Promise<Undeclared[]> {
  if (running.length === 0 || site.kubernetes === undefined) return [];
  const shared = placeAt(site, sharedStorage, "any/any");
  const owner = running.filter(({ name }) => name === shared.host.name && !shared.mountPoint);
  const locations = {
    directory: posix.join(shared.parent, "../.."),
    volumeHosts: owner.map(accessOf),
    workers: running.map(accessOf),
  };
  const folders = await findFolders(session, locations, ["*/*"]);
  const paths = storedMounts(stored).flatMap(({ release, source }) =>
    "path" in source ? { release, path: source.path } : [],
  );
  // If the backups cannot be read, a question about them follows.
  for (const [release, backup] of await backups.ofRemovedReleases().catch(() => [])) {
    const { volumes } = await backups.open(backup).catch(() => ({ volumes: [] }));
    paths.push(...volumes.filter(isHostPath).map(({ name }) => ({ release, path: name })));
  }
  return planUndeclared(site, transfers, running, folders, paths);
}

/** Pure. A `path` is listed for each machine, since nothing says which one has it. */
export function planUndeclared(
  site: Site,
  transfers: readonly Transfer[],
  running: readonly Pick<Host, "name">[],
  folders: Folders,
  paths: readonly FormerPath[],
): Undeclared[] {
  const sourcesOn = (host: string) =>
    transfers.filter((transfer) => transfer.host === host).map(sourceOf);
  const isTaken = ({ host, folder }: HostFolder) =>
    sourcesOn(host).some((source) => isWithin(folder, source));
  const declared = siteVolumes(site).filter(isClaim);
  const claims = undeclaredClaims(site, folders)
    .map(({ host, ...rest }) => ({ ...rest, host: host.name }))
    .filter((claim) => !isTaken(claim))
    .map(({ host, folder, claim }): Undeclared => {
      // A second copy would make it uncertain which one is in use.
      if (declared.some((volume) => volume.claim === claim))
        return { host, folder, description: `a stale copy of ${claim}`, mayBeCopied: false };
      // The secrets that a chart has generated are beside the `data`, or beside the claims of its
      // namespace.
      const namespace = posix.join(folder, "../..");
      const isAlone = !site.releases.some((release) => claim.startsWith(`${release.namespace}/`));
      const description = `the volume ${claim}, which no release declares`;
      return {
        host,
        folder: isAlone ? namespace : posix.dirname(folder),
        description,
        mayBeCopied: true,
      };
    });
  const ofPaths = running.flatMap(({ name: host }) =>
    paths
      .filter(({ path }) => !isOfSystem(path, true) && !sharedFilesAt(site, path))
      .map(({ release, path }) => ({
        host,
        folder: path,
        description: `a former \`path\` of ${release}`,
        mayBeCopied: true,
      }))
      .filter((path) => !isTaken(path)),
  );
  return [...claims, ...ofPaths];
}
