import { factsOf } from "#components/releases/charts/facts";
import type { Released } from "#components/releases/live/manifest";
import type { Site } from "#inventory/site";
import { chartInventory } from "#test/support/charts";
import { siteOf } from "#test/support/stacks";

/** A site whose release `wiki` is a chart that renders these objects. */
export function siteWith(
  objects: readonly Released[],
  release: object = {},
  sections: object = {},
): Site {
  const site = siteOf(chartInventory({ wiki: { chart: "charts/wiki", ...release } }, sections));
  const rendering = {
    source: { path: "", kubeVersion: "", apiVersions: [] },
    facts: factsOf(objects, [], []),
  };
  return { ...site, releases: site.releases.map((release) => ({ ...release, rendering })) };
}
