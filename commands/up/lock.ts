import { existsSync } from "node:fs";
import { relative, resolve } from "node:path";
import { loadArtifacts } from "../../artifacts/load";
import { alteredChartFaults } from "../../components/releases/charts/files";
import { missingHelm } from "../../components/releases/charts/helm";
import { unlockedImages } from "../../components/releases/charts/images";
import { withRenderedCharts } from "../../components/releases/charts/prerender";
import { lockFaults } from "../../components/site/prerequisites";
import { lockProject } from "../lock/project";
import { defaults } from "../../inventory/defaults";
import type { Site } from "../../inventory/site";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";
import { siteBeforeLock } from "../stack-site";

/**
 * The stack's site, after locking what it needs. No registry is asked if nothing is missing.
 * @throws InventoryError, UsageError
 */
export async function lockedSite(stack: string, context: CommandContext): Promise<Site> {
  const { project, say } = context;
  const site = siteBeforeLock(stack, context);
  const file = relative(project, resolve(project, site.artifacts.lock));
  // A mirror with a lock file of its own, such as the lab's, serves other bytes than upstream.
  if (
    (site.artifacts.mirror && file !== defaults.lock) ||
    (isLocked(site) && areChartsLocked(site, project))
  )
    return site;
  say("Locking the hashes of what the hosts download.");
  const { summary, problems, isComplete } = await lockProject(file, context, (line) =>
    say(`  ${line}`),
  );
  // What is missing may belong to another stack. Pulumi reports the faults that locking cannot
  // correct.
  if (!isComplete && !isLocked(site)) throw new UsageError(problems.join("\n"));
  for (const line of problems.filter((problem) => problem.startsWith("warning: "))) say(line);
  say(summary);
  return site;
}

function isLocked(site: Site): boolean {
  const charts = site.releases.flatMap(({ published, chart }) => (published ? chart! : []));
  if (![site.artifacts.lock, ...charts].every(existsSync)) return false;
  const sources = loadArtifacts(site);
  return [...lockFaults(site, sources), ...alteredChartFaults(site, sources)].length === 0;
}

/** Also false if Helm has to be downloaded. */
function areChartsLocked(site: Site, project: string): boolean {
  const sources = loadArtifacts(site);
  return withRenderedCharts(site, project).releases.every(
    (release) =>
      release.rendering?.failure !== missingHelm && unlockedImages(sources, release).length === 0,
  );
}
