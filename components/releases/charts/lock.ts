import type { ChartImages } from "#artifacts/chart-images";
import { findHelm, installHelm } from "#artifacts/helm";
import { inventoriesOf, statedIn, workerArchitecturesIn } from "#artifacts/stated";
import { patientUpstream, withCause } from "#artifacts/upstream";
import { versions, workstationVersions } from "#artifacts/versions";
import { textAt } from "#inventory/load";
import { positionKey } from "#inventory/source";
import { chartReleasesIn, type Release } from "../schema";
import { withReleaseValues } from "../schema/values-files";
import { chartImages } from "./images";
import { withRenderedCharts } from "./prerender";

/** @param inventory as parsed from YAML; its faults are reported by its preview */
export function renderedChartsIn(inventory: unknown, project: string): readonly Release[] {
  const positions = new Map([[positionKey([]), { file: "", line: 1, column: 1 }]]);
  const { source } = withReleaseValues({ value: inventory, positions }, textAt(project));
  const { kubernetes = { version: `v${versions.kubernetes}` } } = statedIn(inventory);
  return withRenderedCharts({ releases: chartReleasesIn(source.value), kubernetes }, project)
    .releases;
}

/** The images that the charts of all stacks render. It downloads Helm if that is needed. */
export async function chartImagesOfStacks(
  project: string,
  env: NodeJS.ProcessEnv,
  progress: (line: string) => void,
): Promise<ChartImages> {
  const inventories = inventoriesOf(project).map(({ inventory }) => inventory);
  if (inventories.flatMap(chartReleasesIn).length > 0 && findHelm(env) === undefined)
    try {
      progress(`downloading Helm ${workstationVersions.helm}`);
      await installHelm(env, patientUpstream());
    } catch (error) {
      return {
        images: [],
        failures: [
          `the images of charts stay as they are, since Helm cannot be downloaded: ${withCause(error as Error)}`,
        ],
      };
    }
  const releases = inventories.flatMap((inventory) =>
    renderedChartsIn(inventory, project).map((release) => ({
      ...release,
      architectures: workerArchitecturesIn(inventory),
    })),
  );
  return {
    images: releases.flatMap((release) =>
      chartImages(release).map(({ reference }) => ({
        ...reference,
        architectures: release.architectures,
      })),
    ),
    failures: releases.flatMap(({ name, rendering }) =>
      rendering?.failure === undefined
        ? []
        : `the images of ${name} stay as they are, since it cannot be rendered: ${rendering.failure}`,
    ),
  };
}
