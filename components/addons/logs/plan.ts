import { artifactFaults, type ArtifactSources } from "#artifacts/resolve";
import { type Host, isNode, type Site, withRole } from "#inventory/site";
import type { ComponentFault } from "../../common/refuse";

/**
 * The archives that the log server downloads: VictoriaLogs, and the tools among which is vlagent.
 */
export const serverArtifacts = ["victoria-logs", "vlutils"];

/** The host with VictoriaLogs; undefined on a site that collects no logs. */
export function logServerOf(site: Site): Host | undefined {
  return site.monitoring?.logs && withRole(site, "monitoring")[0];
}

/** None for a site without `monitoring.logs`. */
export function logsArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  const server = logServerOf(site);
  if (server === undefined) return [];
  const ofNodes = new Set(site.hosts.filter(isNode).map(({ architecture }) => architecture));
  return artifactFaults(sources, [
    ...serverArtifacts.map((name) => ({ name, architecture: server.architecture })),
    ...[...ofNodes].map((architecture) => ({ name: "vlagent", architecture })),
  ]);
}
