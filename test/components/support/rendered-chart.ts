import { execFileSync } from "node:child_process";
import { renderContextOf } from "#components/releases/artifacts";
import { releasedObjects } from "#components/releases/live/manifest";
import { renderContainers } from "#components/releases/render";
import type { Site } from "#inventory/site";
import { everyArtifact } from "../../support/artifacts";
import { cachedTool } from "../../support/toolchain";

/**
 * What Helm renders for the site's first release, by "Kind name".
 * @param secretValues the values that hold secrets
 */
export function renderedChart(site: Site, secretValues = {}, sources = everyArtifact(site)) {
  const { name, programs } = site.releases[0]!;
  const values = renderContainers(programs!, renderContextOf(site, sources));
  const input = JSON.stringify({ ...values, ...secretValues });
  const helmArgs = ["template", name, "charts/programs", `--namespace=${name}`, "--values=-"];
  const manifest = execFileSync(cachedTool("helm")!, helmArgs, { input, encoding: "utf8" });
  return Object.fromEntries(
    releasedObjects(manifest, name, name).map((object) => [
      `${object.kind} ${object.metadata.name}`,
      object,
    ]),
  );
}

/** A Deployment with this pod spec, for `toMatchObject`. */
export const pod = (spec: object) => ({ spec: { template: { spec } } });
