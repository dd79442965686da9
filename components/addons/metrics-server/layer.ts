import { artifactFaults, type ArtifactSources } from "#artifacts/resolve";
import { isNode, type Site } from "#inventory/site";
import type { ComponentFault } from "../../common/refuse";
import type { Layer } from "../../layer";

/** None for a site without `kubernetes.metricsServer`. */
function metricsServerArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  if (!site.kubernetes?.metricsServer) return [];
  const architectures = new Set(site.hosts.filter(isNode).map(({ architecture }) => architecture));
  return artifactFaults(
    sources,
    [...architectures].map((architecture) => ({ name: "metrics-server", architecture })),
  );
}

export const metricsServerLayer: Layer = {
  downloadFaults: metricsServerArtifactFaults,
};
