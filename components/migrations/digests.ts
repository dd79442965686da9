/**
 * Digests that stored states have as inputs. What goes into them keeps its form, or every site
 * would show a change.
 */
import type { Site } from "../../inventory/site";
import { sha256 } from "../../provider/text";
import { chartDigest } from "../releases/charts/digest";

/** Of Croft's own chart, for a release without jobs: it leaves out the template of CronJobs. */
export const digestWithoutJobs = (chart: string) => chartDigest(chart, ["templates/cronjobs.yaml"]);

/**
 * It changes whenever the release's own Services may have. A single route is `page`, and fields
 * that no Service depends on are left out.
 */
export function fingerprintOf(
  { pages, ...release }: Site["releases"][number],
  chartDigest: string | undefined,
): string {
  const routes = pages.map((page) => ({ ...page, from: undefined, login: undefined }));
  const page = routes.length > 1 ? routes : routes[0];
  const programs = release.programs?.map((container) => ({
    ...container,
    sysctls: undefined,
    sidecar: undefined,
  }));
  const newerFields = { networkPolicy: undefined, hasImpliedNamespace: undefined };
  return sha256(
    JSON.stringify([{ ...release, ...newerFields, programs, page }, chartDigest]),
  ).slice(0, 12);
}
