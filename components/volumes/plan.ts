import { artifactFaults, type ArtifactSources } from "../../artifacts/resolve";
import { type Host, isNode, type Site, withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import type { ComponentFault } from "../refuse";
import { sharedFilesOf } from "../shared-files";
import { ownFolder, ownSource } from "./live/own-disk";
import { localVolumes } from "./local";
import { volumesDefaults } from "./schema";

export interface VolumesPlan {
  /** Name of the StorageClass. */
  readonly className: string;
  /** The host and directory that hold the files: "nas:/volume1/home". */
  readonly source: string;
  /** The site's only node, if they are on its own disk. @default absent: they are on a shared filesystem */
  readonly node?: string;
  /** Directory of all volumes, the same on every node. */
  readonly directory: string;
  /** Claims whose data may be erased, "NAMESPACE/NAME". */
  readonly erase: readonly string[];
}

/** Whether the site has a `volumes` section, or a release from images has a volume with a size. */
export function hasVolumes({ volumes, releases }: Site): boolean {
  return volumes !== undefined || releases.some(claimsVolumes);
}

/** Whether any volume may be one that is not local. */
export function usesProvisioner({ volumes, releases }: Site): boolean {
  const all = releases.flatMap(({ programs = [] }) => programs.flatMap((one) => one.volumes));
  const mayBeForCharts = volumes?.defaultHost === undefined || releases.some(({ chart }) => chart);
  return (
    (volumes !== undefined && mayBeForCharts) ||
    all.some((one) => "claim" in one && !("local" in one))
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
 * The plan of dynamic provisioning. A site whose volumes are all local has it too, so that one of them can move at any time.
 * @returns undefined for a site without volumes, or with several nodes and no shared filesystem
 */
export function planVolumes(site: Site): VolumesPlan | undefined {
  if (!hasVolumes(site)) return undefined;
  const { class: className, erase } = site.volumes ?? volumesDefaults;
  const [shared] = sharedFilesOf(site);
  const directory = volumesDirectory(site);
  if (shared === undefined) {
    const nodes = site.hosts.filter(isNode);
    if (nodes.length > 1) return undefined;
    const { name: node } = nodes[0]!;
    return { className, source: ownSource(node), node, directory, erase };
  }
  return { className, source: shared.source, directory, erase };
}

/** The inputs of LocalVolumes. @returns undefined if there is no local volume, and none to erase */
export function planLocalVolumes(site: Site) {
  const declared = site.releases.flatMap(({ namespace, programs = [] }) =>
    programs
      .flatMap(({ volumes }) => volumes)
      .flatMap((volume) => ("claim" in volume ? `${namespace}/${volume.claim}` : [])),
  );
  const local = localVolumes(site);
  const erased = (site.volumes?.erase ?? []).filter((claim) => !declared.includes(claim));
  if (local.length + erased.length === 0) return undefined;
  const hosts = Object.fromEntries(local.map(({ claim, host }) => [claim, host]));
  return { hosts, erased, workers: withRole(site, "worker").map(accessOf) };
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

/** Whether one of its containers has a volume with a size. What a chart claims is unknown. */
export function claimsVolumes({ programs = [] }: Site["releases"][number]): boolean {
  return programs.some(({ volumes }) => volumes.some((volume) => "claim" in volume));
}

/** The folder with the files of a claim that is not local. @param claim "NAMESPACE/NAME" */
export function claimFolder(site: Site, claim: string): string {
  return `${volumesDirectory(site)}/${claim}/data`;
}
