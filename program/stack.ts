import * as pulumi from "@pulumi/pulumi";
import { loadArtifacts } from "../artifacts/load";
import type { ArtifactSources } from "../artifacts/resolve";
import { outOfSupport } from "../artifacts/support";
import { withBuiltTags } from "../components/addons/builds/tags";
import type { DatacentreArgs } from "../components/datacentre";
import { alteredChartFaults, readChartFiles } from "../components/releases/charts/files";
import { programSecretFaults } from "../components/releases/secrets/validate";
import { forwardingAdvice } from "../components/site/exposure";
import { layers } from "../components/layers";
import { loginWarnings } from "../components/addons/ports/logins";
import { withRenderedCharts } from "../components/releases/charts/prerender";
import type { Secrets } from "../components/common/secrets";
import type { SiteArtifacts } from "../components/stages";
import { renderFault } from "../inventory/fault";
import { type SiteFiles, textsOf } from "../inventory/load";
import { projectFolder } from "../inventory/project";
import { examine } from "../inventory/read";
import { previewedInventory } from "../inventory/replacement";
import type { Site } from "../inventory/site";
import { preparedSite } from "./prepared-site";
import { stateKeyFaults } from "./state-backup";

/**
 * Reads all that the `Datacentre` of the current stack depends on: the configuration, the
 * inventory, the lock file, the charts and the build contexts. It also prints the warnings about
 * the site as a whole.
 * @param ofProgram the values of `given` secrets that the program has, which win over the stack's
 * configuration
 * @throws RunError with all faults at once
 */
export function loadStack(
  ofProgram: Readonly<Record<string, pulumi.Input<string>>> = {},
): DatacentreArgs {
  const project = projectFolder(process.cwd());
  const examination = examine(layers, textsOf(inventoryFiles()));
  for (const warning of examination.warnings) void pulumi.log.warn(renderFault(warning));
  const secrets = stackSecrets(ofProgram);
  const site = withRenderedCharts(preparedSite(examination, secrets), project);

  const today = new Date().toISOString().slice(0, 10);
  for (const text of loginWarnings(site)) void pulumi.log.warn(text);
  for (const text of outOfSupport(site, today)) void pulumi.log.warn(text);
  for (const text of forwardingAdvice(site)) void pulumi.log.info(text);

  const loaded = withProjectFiles(site, loadArtifacts(site), project);
  const programSecrets = Object.keys(ofProgram).sort();
  const faults = [
    ...loaded.artifacts.faults,
    ...stateKeyFaults(site),
    ...programSecretFaults(site, ofProgram),
  ];
  // The program ends only when Node.js has nothing left to do, so the run waits for this. A unit
  // test must not ask MaaS.
  if (site.maas !== undefined && pulumi.runtime.getStackResource() !== undefined)
    void warnOfMaas(site, secrets);
  declaredSite = loaded.site;
  return { site: loaded.site, artifacts: { ...loaded.artifacts, faults }, secrets, programSecrets };
}

let declaredSite: Site | undefined;

/** For `croft/testing`. Undefined if the program has declared none. */
export const siteOfProgram = (): Site | undefined => declaredSite;

function inventoryFiles(): SiteFiles {
  const stack = pulumi.getStack();
  const configured = new pulumi.Config("croft").get("inventory") || `stacks/${stack}.yaml`;
  const overlay = process.env["CROFT_OVERLAY"];
  return { stack, inventory: previewedInventory(stack) ?? configured, ...(overlay && { overlay }) };
}

function stackSecrets(ofProgram: Readonly<Record<string, pulumi.Input<string>>>): Secrets {
  const secrets = new Map<string, pulumi.Output<string>>();
  for (const [key, value] of Object.entries(pulumi.runtime.allConfig())) {
    if (key.startsWith("croft:")) secrets.set(key.slice("croft:".length), pulumi.secret(value));
    if (key.startsWith("lego:") && value !== "") secrets.set(key, pulumi.secret(value));
  }
  for (const [name, value] of Object.entries(ofProgram)) secrets.set(name, pulumi.secret(value));
  return secrets;
}

async function warnOfMaas(site: Site, secrets: Secrets): Promise<void> {
  const { askMaas } = await import("../devices/maas/ask.js");
  const secret = secrets.get("maasKey") ?? pulumi.output<string | undefined>(undefined);
  const key = process.env["CROFT_MAAS_KEY"] || (await plain(secret));
  for (const text of await askMaas(site, pulumi.getStack(), key)) void pulumi.log.warn(text);
}

function plain<T>(value: pulumi.Output<T>): Promise<T> {
  return new Promise((resolve) => void value.apply((known) => resolve(known as T)));
}

/**
 * Adds what the project's build contexts and charts decide, so that no component has to read them.
 */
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
