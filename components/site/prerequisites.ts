/** What a run needs besides the inventory. */
import type { ArtifactSources } from "../../artifacts/resolve";
import type { Site } from "../../inventory/site";
import type { ComponentFault } from "../common/refuse";
import type { Secrets } from "../common/secrets";
import { layers } from "../layers";

/** The secrets of all layers, with their descriptions. */
export const stackSecrets: Readonly<Record<string, string>> = Object.fromEntries(
  layers.flatMap(({ secrets = {} }) => Object.entries(secrets)),
);

export const secretFaults = (site: Site, secrets: Secrets): ComponentFault[] =>
  layers.flatMap((layer) => layer.secretFaults?.(site, secrets) ?? []);

export const lockFaults = (site: Site, sources: ArtifactSources): ComponentFault[] =>
  layers.flatMap((layer) => layer.downloadFaults?.(site, sources) ?? []);
