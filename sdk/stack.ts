import * as pulumi from "@pulumi/pulumi";
import { loadArtifacts } from "../artifacts/load";
import { outOfSupport } from "../artifacts/support";
import { Datacentre } from "../components/datacentre";
import { forwardingAdvice } from "../components/exposure";
import { unprotectedWarnings } from "../components/exposure";
import { layers } from "../components/layers";
import { withRenderedCharts } from "../components/releases/charts/prerender";
import type { SiteSecrets } from "../components/validate-secrets";
import { renderFault } from "../inventory/fault";
import { textsOf } from "../inventory/load";
import { projectFolder } from "../inventory/project";
import { examine } from "../inventory/read";
import {
  previewedInventory,
  replacingVariable,
  unfinishedReplacement,
} from "../inventory/replacement";
import type { Site } from "../inventory/site";
import { dropDebugMessages } from "../program/debug-log";
import { refuseEarlyEnd } from "../program/early-end";
import { preparedSite } from "./prepared-site";

/** Reads the stack's configuration, loads its site, and creates the `Datacentre`. */
export function declareStack(): { site: Site; component: Datacentre } {
  dropDebugMessages();
  refuseEarlyEnd();

  const stack = pulumi.getStack();
  const unfinished = unfinishedReplacement(projectFolder(process.cwd()), stack);
  if (unfinished && !process.env[replacingVariable]) throw new pulumi.RunError(unfinished);

  const config = new pulumi.Config("croft");
  const overlay = process.env["CROFT_OVERLAY"];
  const files = {
    inventory: previewedInventory(stack) ?? (config.get("inventory") || `stacks/${stack}.yaml`),
    ...(overlay === undefined || overlay === "" ? {} : { overlay }),
  };
  const examination = examine(layers, textsOf(files));
  for (const warning of examination.warnings) void pulumi.log.warn(renderFault(warning));
  const secrets = secretsOf(config);
  const declared = preparedSite(examination, secrets);
  const site = withRenderedCharts(declared, projectFolder(process.cwd()));

  const startedAt = new Date().toISOString();
  for (const text of unprotectedWarnings(site)) void pulumi.log.warn(text);
  for (const text of outOfSupport(site, startedAt.slice(0, 10))) void pulumi.log.warn(text);
  for (const text of forwardingAdvice(site)) void pulumi.log.info(text);

  const ipmi = config.getSecret("ipmiPassword");
  const digitalLoggers = config.getSecret("digitalLoggersPassword");
  const component = new Datacentre(site.name, {
    site,
    artifacts: loadArtifacts(site),
    startedAt,
    ...secrets,
    powerPasswords: {
      ...(ipmi && { ipmi }),
      ...(digitalLoggers && { "digital-loggers": digitalLoggers }),
    },
  });

  // The program ends only when Node.js has nothing left to do, so the run waits for this. A unit test must not ask MaaS.
  if (site.maas !== undefined && pulumi.runtime.getStackResource() !== undefined)
    void warnOfMaas(site, config);
  return { site, component };
}

function secretsOf(config: pulumi.Config): SiteSecrets {
  const backupPassphrase = config.getSecret("backupPassphrase");
  const grafanaPassword = config.getSecret("grafanaPassword");
  const lego = new pulumi.Config("lego");
  const dnsVariables = Object.fromEntries(
    Object.entries(pulumi.runtime.allConfig()).flatMap(([key, value]) => {
      const [namespace, name = ""] = key.split(":");
      return namespace === lego.name && value !== "" ? [[name, lego.requireSecret(name)]] : [];
    }),
  );
  return {
    stackSecret: (setting) => config.getSecret(setting),
    ...(backupPassphrase && { backupPassphrase }),
    ...(grafanaPassword && { grafanaPassword }),
    dnsVariables,
  };
}

async function warnOfMaas(site: Site, config: pulumi.Config): Promise<void> {
  const { askMaas } = await import("../devices/maas/ask.js");
  const secret = config.getSecret("maasKey") ?? pulumi.output<string | undefined>(undefined);
  const key = process.env["CROFT_MAAS_KEY"] || (await plain(secret));
  for (const text of await askMaas(site, pulumi.getStack(), key)) void pulumi.log.warn(text);
}

function plain<T>(value: pulumi.Output<T>): Promise<T> {
  return new Promise((resolve) => void value.apply((known) => resolve(known as T)));
}
