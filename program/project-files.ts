import type { ArtifactSources } from "../artifacts/resolve";
import { withBuiltTags } from "../components/addons/builds/tags";
import type { SiteArtifacts } from "../components/stages";
import { alteredChartFaults, readChartFiles } from "../components/releases/charts/files";
import type { Site } from "../inventory/site";

/** Adds what the project's build contexts and charts decide, so that no component has to read them. */
export function withProjectFiles(
  declared: Site,
  sources: ArtifactSources,
  project: string,
): { readonly site: Site; readonly artifacts: SiteArtifacts } {
  const { site, faults: contextFaults } = withBuiltTags(declared, project);
  const charts = readChartFiles(site, sources, project);
  const faults = [...alteredChartFaults(site, sources), ...contextFaults];
  return { site, artifacts: { ...sources, charts, faults } };
}
