import { artifactFaults, type ArtifactSources } from "#artifacts/resolve";
import { type Host, isNode, type Site, withRole } from "#inventory/site";
import { accessOf } from "#provider/access";
import type { ComponentFault } from "../../common/refuse";
import { sharedFilesOf } from "../shared-files";
import { canProvision, localPlaceOf } from "./charts";
import type { Backing } from "./live/folders";
import { locationOf } from "./live/local-disk";
import { ownFolder, ownSource } from "./live/own-disk";
import { localVolumes } from "./local";
import { volumesDefaults } from "./schema";

export interface VolumesPlan {
  /** Name of the StorageClass. */
  readonly className: string;
  /** The host and directory that hold the files: "nas:/volume1/home". */
  readonly source: string;
  /**
   * The site's only node, if they are on its own disk.
   * @default absent: they are on a shared filesystem
   */
  readonly node?: string;
  /** Directory of all volumes, the same on every node. */
  readonly directory: string;
  /** Claims whose data may be erased, "NAMESPACE/NAME". */
  readonly erase: readonly string[];
  /** The claims of charts that have a local volume. @default absent: none */
  readonly local?: readonly string[];
}

/** Whether the site has a `volumes` section, or a release from images has a volume with a size. */
export function hasVolumes({ volumes, releases }: Site): boolean {
  return volumes !== undefined || releases.some(claimsVolumes);
}

/** Whether any volume may be one that is not local. */
export function usesProvisioner(site: Site): boolean {
  const { volumes, releases } = site;
  const all = releases.flatMap(({ programs = [] }) =>
    programs.flatMap((container) => container.volumes),
  );
  const mayBeForCharts =
    volumes?.defaultHost === undefined ||
    releases.some((release) => release.chart && !localPlaceOf(site, release));
  return (
    (volumes !== undefined && mayBeForCharts) ||
    all.some((volume) => "claim" in volume && !("local" in volume))
  );
}

/** Where the site's volumes are, or would be. */
export function volumesDirectory(site: Site): string {
  return `${sharedFilesOf(site)[0]?.mountPoint ?? ownFolder}/volumes`;
}

/** The hosts that have this directory. */
export function volumeHosts(site: Site): readonly Host[] {
  return sharedFilesOf(site)[0]?.hosts ?? site.hosts.filter(isNode);
}

/**
 * Where shared volumes leave files even while they are not mounted.
 * @returns undefined for NFS, whose server may be foreign or lack a disk
 */
export function volumesBacking(site: Site): Backing | undefined {
  if (site.storage !== undefined)
    return { hosts: withRole(site, "storage").map(accessOf), folder: "/var/lib/ceph" };
  if (sharedFilesOf(site).length > 0) return undefined;
  return { hosts: volumeHosts(site).map(accessOf), folder: volumesDirectory(site) };
}

/**
 * The plan of dynamic provisioning. A site whose volumes are all local has it too, so that one of
 * them can move at any time.
 * @returns undefined for a site without volumes, or with several nodes and no shared filesystem
 */
export function planVolumes(site: Site): VolumesPlan | undefined {
  if (!hasVolumes(site) || !canProvision(site)) return undefined;
  const { class: className, erase } = site.volumes ?? volumesDefaults;
  const local = localVolumes(site).flatMap(({ release, claim }) => (release.chart ? claim : []));
  const common = {
    className,
    directory: volumesDirectory(site),
    erase,
    ...(local.length > 0 && { local }),
  };
  const [shared] = sharedFilesOf(site);
  if (shared !== undefined) return { ...common, source: shared.source };
  const { name: node } = site.hosts.find(isNode)!;
  return { ...common, source: ownSource(node), node };
}

/** The inputs of LocalVolumes. @returns undefined if there is no local volume, and none to erase */
export function planLocalVolumes(site: Site) {
  const declared = site.releases.flatMap(({ namespace, programs = [] }) =>
    programs
      .flatMap(({ volumes }) => volumes)
      .flatMap((volume) => ("claim" in volume ? `${namespace}/${volume.claim}` : [])),
  );
  const local = localVolumes(site);
  const hosts = Object.fromEntries(local.map((volume) => [volume.claim, locationOf(volume)]));
  const { erase = [], abandon } = site.volumes ?? {};
  const erased = erase.filter((claim) => !declared.includes(claim) && !(claim in hosts));
  if (local.length + erased.length === 0) return undefined;
  return {
    hosts,
    erased,
    ...(abandon && { abandoned: abandon.filter((entry) => !entry.startsWith("/")) }),
    workers: withRole(site, "worker").map(accessOf),
  };
}

/**
 * Such an entry would stay armed, and erase the volume's future data once its release is removed.
 */
export function eraseFaults({ volumes, releases }: Site): ComponentFault[] {
  return releases.flatMap(({ name, namespace, programs = [], rendering }) => {
    const own = programs.flatMap((container) =>
      container.volumes.flatMap((volume) => ("claim" in volume ? volume.claim : [])),
    );
    const ofChart = Object.values(rendering?.facts?.claims ?? {}).flat();
    return [...new Set([...own, ...ofChart])]
      .map((claim) => `${namespace}/${claim}`)
      .filter((claim) => volumes?.erase.includes(claim))
      .map((claim) => ({
        path: "volumes.erase",
        reason: `${claim} is a volume of ${name}; remove it from this list. To erase its data, remove the volume from the release instead`,
      }));
  });
}

/** None for a site without volumes. */
export function volumesArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  if (planVolumes(site) === undefined) return [];
  const architectures = new Set(site.hosts.filter(isNode).map(({ architecture }) => architecture));
  return artifactFaults(
    sources,
    [...architectures].map((architecture) => ({ name: "local-path-provisioner", architecture })),
  );
}

/** Whether one of its containers has a volume with a size, or its chart has a `host` for them. */
export function claimsVolumes({ programs = [], host }: Site["releases"][number]): boolean {
  return (
    host !== undefined ||
    programs.some(({ volumes }) => volumes.some((volume) => "claim" in volume))
  );
}

/** The folder with the files of a claim that is not local. @param claim "NAMESPACE/NAME" */
export function claimFolder(site: Site, claim: string): string {
  return `${volumesDirectory(site)}/${claim}/data`;
}
