import { artifactFaults, type ArtifactSources } from "../../artifacts/resolve";
import { isNode, type Site } from "../../inventory/site";
import type { ComponentFault } from "../refuse";
import { sharedFilesOf } from "../shared-files";

export interface VolumesPlan {
  /** Name of the StorageClass. */
  readonly className: string;
  /** Where every node has the shared filesystem. */
  readonly mountPoint: string;
  /** Directory of all volumes on it, the same on every node. */
  readonly directory: string;
  /** Claims whose data may be erased, "NAMESPACE/NAME". */
  readonly erase: readonly string[];
}

/** @returns undefined for a site without a `volumes` section */
export function planVolumes(site: Site): VolumesPlan | undefined {
  const { volumes } = site;
  const mountPoint = sharedFilesOf(site)[0]?.mountPoint;
  if (volumes === undefined || mountPoint === undefined) return undefined;
  const { class: className, erase } = volumes;
  return { className, mountPoint, directory: `${mountPoint}/volumes`, erase };
}

/** None for a site without a `volumes` section. */
export function volumesArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  if (site.volumes === undefined) return [];
  const architectures = new Set(site.hosts.filter(isNode).map(({ architecture }) => architecture));
  return artifactFaults(
    sources,
    [...architectures].map((architecture) => ({ name: "local-path-provisioner", architecture })),
  );
}
