import { isDeepStrictEqual } from "node:util";
import type { ReleaseObjectsInputs } from "./resource";

/**
 * Pulumi's kubernetes plugin contacts the API once, when the run begins, and again only if its
 * kubeconfig changes. If that fails, it skips all edits with a warning, even after the run has
 * repaired the API.
 */
export const skippedAfterOutage = (release: string): string =>
  `${release} was left as it is, because the Kubernetes API was unavailable when this run began; run \`npx croft up\` again`;

/** Without it, a run that has repaired the API would pass for one that has applied everything. */
export const outageWarning =
  "The Kubernetes API was unavailable when this run began, so Pulumi skips the Kubernetes objects, even if the run repairs the API. " +
  "Run `pulumi up` again afterwards; `npx croft up` does that by itself.";

/** The releases whose kubeconfig did not work in this run's refresh, each with that kubeconfig. */
const unavailable = new Map<string, string>();

export function noteAvailability(
  { release, kubeconfig }: ReleaseObjectsInputs,
  works: boolean,
): void {
  if (works) unavailable.delete(release);
  else unavailable.set(release, kubeconfig);
}

/**
 * @throws Error if Helm is going to skip an edit, so that the release is not stopped for it, and
 * the run does not pass
 */
export function refuseSkippedEdit(olds: ReleaseObjectsInputs, news: ReleaseObjectsInputs): void {
  if (unavailable.get(news.release) !== news.kubeconfig) return;
  if (!isDeepStrictEqual([olds.values, olds.versions], [news.values, news.versions]))
    throw new Error(skippedAfterOutage(news.release));
}
