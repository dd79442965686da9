import {
  type ArtifactSources,
  foundArtifact,
  type ResolvedArtifact,
} from "../../artifacts/resolve";
import type { Host, Site } from "../../inventory/site";
import { layerArtifactFaults } from "../common/artifact-faults";
import type { ComponentFault } from "../common/refuse";
import { planStorage } from "./plan";

const names = ["cephadm", "ceph"] as const;

/** None for a site without storage. */
export function storageArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  const { storage } = site;
  if (storage === undefined) return [];
  return layerArtifactFaults(sources, planStorage(site)?.hosts ?? [], () => names, {
    path: "storage.version",
    version: storage.version,
    artifact: "cephadm",
  });
}

/** Only for sites that have passed `storageArtifactFaults`. */
export function storageArtifact(
  sources: ArtifactSources,
  name: (typeof names)[number],
  host: Host,
): ResolvedArtifact {
  return foundArtifact(sources, name, host.architecture);
}

/** "quay.io" of "quay.io/ceph/ceph:v18.2.7". */
export function registryOf(reference: string): string {
  return reference.slice(0, reference.indexOf("/"));
}
