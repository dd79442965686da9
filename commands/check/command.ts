import { existsSync } from "node:fs";
import { loadArtifacts } from "../../artifacts/load";
import type { ArtifactSources } from "../../artifacts/resolve";
import { outOfSupport } from "../../artifacts/support";
import { withBuiltTags } from "../../components/addons/builds/tags";
import { connectorFaults } from "../../components/addons/network-policies/connector";
import {
  blockedWarnings,
  openChartWarnings,
} from "../../components/addons/network-policies/warnings";
import { loginFaults, loginWarnings } from "../../components/addons/ports/logins";
import { uncoveredWarnings } from "../../components/data/recovery/coverage";
import { nestedPathWarnings } from "../../components/data/volumes/writable";
import { layers } from "../../components/layers";
import type { ComponentFault } from "../../components/common/refuse";
import { alteredChartFaults } from "../../components/releases/charts/files";
import { missingHelm } from "../../components/releases/charts/helm";
import { withRenderedCharts } from "../../components/releases/charts/prerender";
import { renderingFaults, renderingWarnings } from "../../components/releases/charts/validate";
import { imageWarnings } from "../../components/releases/containers/images";
import { sharedWriterWarnings } from "../../components/releases/data/shared-writers";
import { lockFaults } from "../../components/site/prerequisites";
import { renderFault } from "../../inventory/fault";
import { InventoryError } from "../../inventory/inventory-error";
import { textsOf } from "../../inventory/load";
import { settingsOf } from "../../inventory/project";
import { wasCreated } from "../pulumi-cli";
import { examine, siteWithoutHostKeys } from "../../inventory/read";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import type { Command, CommandContext } from "../run";
import { filesOf } from "../stack-site";
import { renderSummary } from "./render";

const usage = `${command("check", "[--stack STACK]")}

Validates the stack's inventory and lock file, renders its charts, and lists what the site would have. It warns of volumes that no backup
covers. It contacts no host, and needs neither the Pulumi CLI nor a secret, so it also suits a CI job.
The exit status is 1 if there is a fault, and otherwise 0.

A new site, which has no host keys and no lock file yet, is valid without them.`;

interface CheckArgs {
  readonly stack: string;
}

function parseCheck(line: readonly string[]): CheckArgs {
  const { stack, positionals } = parseStackLine(line, {});
  if (positionals.length > 0)
    throw new UsageError(`check validates the entire site; leave out ${positionals.join(" ")}`);
  return { stack };
}

async function check({ stack }: CheckArgs, context: CommandContext): Promise<boolean> {
  const { say } = context;
  // As under the engine: paths of the lock file and of charts are relative to the project.
  process.chdir(context.project);
  const files = filesOf(stack, context);
  const examination = examine(layers, textsOf(files));
  for (const warning of examination.warnings) say(`warning: ${renderFault(warning)}`);
  const site = withRenderedCharts(siteWithoutHostKeys(examination), context.project);
  requireNone(withBuiltTags(site, context.project).faults);
  const { lock } = site.artifacts;
  const isNew = !existsSync(lock) && site.hosts.every(({ hostKey }) => hostKey === "");
  // `init` has pinned the keys, and `up` will create both the stack and the lock file.
  const awaitsFirstUp =
    !existsSync(lock) &&
    settingsOf(context.project).backend !== undefined &&
    !wasCreated(stack, context);
  if (!isNew && examination.faults.length > 0) throw new InventoryError(examination.faults);
  const isLocked = !isNew && !awaitsFirstUp;
  const artifacts = isLocked ? loadArtifacts(site) : { catalogue: [], lock: [] };
  if (isLocked) validateLock(site, artifacts);
  // A CI job need not have Helm.
  const ofCharts = renderingFaults(site, artifacts);
  requireNone(ofCharts.filter(({ reason }) => !reason.endsWith(missingHelm)));
  requireNone([...connectorFaults(site), ...loginFaults(site)]);
  for (const { path, reason } of ofCharts) say(`warning: ${path}: ${reason}`);
  for (const text of [...imageWarnings(site, artifacts), ...renderingWarnings(site, artifacts)])
    say(`warning: ${text}`);
  for (const text of [
    ...sharedWriterWarnings(site),
    ...nestedPathWarnings(site),
    ...uncoveredWarnings(site),
  ])
    say(`warning: ${text}`);
  for (const text of [...loginWarnings(site), ...blockedWarnings(site), ...openChartWarnings(site)])
    say(`warning: ${text}`);
  for (const text of outOfSupport(site, new Date().toISOString().slice(0, 10)))
    say(`warning: ${text}`);
  say(`${renderSummary(site)}\n`);
  say(
    isNew
      ? `${files.inventory} is valid. Before the first \`npx croft up\`, run \`${command("trust", `--stack ${stack}`)}\` and \`${command("lock")}\`.`
      : awaitsFirstUp
        ? `${files.inventory} is valid. \`${command("up")}\` will write ${lock}.`
        : `${files.inventory} and ${lock} are valid.`,
  );
  return true;
}

function requireNone(faults: readonly ComponentFault[]): void {
  if (faults.length > 0)
    throw new UsageError(faults.map(({ path, reason }) => `${path}: ${reason}`).join("\n"));
}

/** @throws Error with all faults of the lock file */
function validateLock(site: Site, artifacts: ArtifactSources): void {
  const faults = [...lockFaults(site, artifacts), ...alteredChartFaults(site, artifacts)].map(
    ({ path, reason }) => `${path}: ${reason}`,
  );
  if (faults.length > 0)
    throw new UsageError(
      [`${site.artifacts.lock} does not fit the inventory:`, ...faults].join("\n  "),
    );
}

export const checkCommand: Command<CheckArgs> = {
  usage,
  unattended: true,
  parse: parseCheck,
  work: check,
};
