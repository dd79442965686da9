import { withChartImages } from "../../artifacts/chart-images";
import { readImage } from "../../artifacts/image-config";
import {
  chartImages,
  describeFailure,
  missingHelm,
  withRenderedCharts,
} from "../../components/releases";
import { chartFile } from "../../inventory/published-chart";
import type { Site } from "../../inventory/site";
import type { Locked, Locking } from "./lock-choice";

/** Adds the rows of the images that a chart's new version renders. */
export async function withRenderedImages(
  locked: Locked,
  site: Site,
  { project, sources, registries, architectures }: Locking,
): Promise<Locked> {
  const { version } = locked;
  if (!("chart" in version)) return locked;
  const releases = site.releases.map((release) =>
    release.name === version.release ? { ...release, chart: chartFile(version.chart) } : release,
  );
  const release = withRenderedCharts({ ...site, releases }, project).releases.find(
    ({ name }) => name === version.release,
  )!;
  const { failure } = release.rendering ?? {};
  // The preview says how to get Helm.
  if (failure === missingHelm) return locked;
  if (failure !== undefined) return { ...locked, notes: [describeFailure(failure)] };
  const images = chartImages(release).map(({ reference }) => ({ ...reference, architectures }));
  const { rows, warnings } = await withChartImages(
    [],
    sources.lock,
    { images, failures: [] },
    (...image) => readImage(registries, ...image),
  );
  return { version, rows: [...locked.rows, ...rows], notes: warnings };
}
