import { artifactFaults, type ArtifactSources } from "../../artifacts/resolve";
import type { Host } from "../../inventory/site";
import type { ComponentFault } from "./refuse";

/** A version that the inventory states. */
export interface StatedVersion {
  /** Its path in the inventory: "storage.version". */
  readonly path: string;
  /** As it is written there, with a leading "v" or without: "v1.36.2". */
  readonly version: string;
  /** The artifact that has the same version. */
  readonly artifact: string;
}

/**
 * Faults for artifacts of a layer that have no catalogue entry or no locked hash, and for a
 * stated version that differs from the catalogue's.
 *
 * @param hosts those of the layer
 * @param namesOf the artifacts that one of them downloads
 */
export function layerArtifactFaults(
  sources: ArtifactSources,
  hosts: readonly Host[],
  namesOf: (host: Host) => readonly string[],
  stated: StatedVersion,
): ComponentFault[] {
  const row = sources.catalogue.find(({ name }) => name === stated.artifact);
  const written = row && (stated.version.startsWith("v") ? `v${row.version}` : row.version);
  const other =
    written === undefined || written === stated.version
      ? []
      : [
          {
            path: stated.path,
            reason: `is ${stated.version}, but the artifacts are ${written}`,
          },
        ];
  const architectures = [...new Set(hosts.map(({ architecture }) => architecture))];
  const wanted = architectures.flatMap((architecture) => {
    const names = hosts.filter((host) => host.architecture === architecture).flatMap(namesOf);
    return [...new Set(names)].map((name) => ({ name, architecture }));
  });
  return [...other, ...artifactFaults(sources, wanted)];
}
