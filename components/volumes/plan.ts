import { artifactFaults, type ArtifactSources } from "../../artifacts/resolve";
import { type Host, isNode, type Site } from "../../inventory/site";
import type { ComponentFault } from "../refuse";
import { sharedFilesOf } from "../shared-files";
import { ownFolder, ownSource } from "./live/own-disk";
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

/** Whether the site needs dynamic provisioning: it has a `volumes` section, or a release from images claims a volume. */
export function hasVolumes({ volumes, releases }: Site): boolean {
  return volumes !== undefined || releases.some(claimsVolumes);
}

/** Where the site's volumes are, or would be. */
export function volumesDirectory(site: Site): string {
  return `${sharedFilesOf(site)[0]?.mountPoint ?? ownFolder}/volumes`;
}

/** The hosts that have this directory. */
export function volumeHosts(site: Site): readonly Host[] {
  return sharedFilesOf(site)[0]?.hosts ?? site.hosts.filter(isNode);
}

/** @returns undefined for a site without volumes */
export function planVolumes(site: Site): VolumesPlan | undefined {
  if (!hasVolumes(site)) return undefined;
  const { class: className, erase } = site.volumes ?? volumesDefaults;
  const [shared] = sharedFilesOf(site);
  const directory = volumesDirectory(site);
  if (shared === undefined) {
    const { name: node } = site.hosts.find(isNode)!;
    return { className, source: ownSource(node), node, directory, erase };
  }
  return { className, source: shared.source, directory, erase };
}

/** None for a site without volumes. */
export function volumesArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  if (!hasVolumes(site)) return [];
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
