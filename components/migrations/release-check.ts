/**
 * A stored state may have a release whose pods no ReleaseCheck has waited for. If they have stopped
 * working since, that fails no run.
 */
import type { KubernetesApi } from "../kubernetes/live/api/api";
import { listRevisions, storedRelease } from "../kubernetes/live/api/helm-records";
import type { Named } from "../data/lifecycle/steps";

/** Such a state has no `revision`. */
export const hasRevision = (stored: object): boolean => "revision" in stored;

/**
 * For a chart, it may have a digest of the values in its place, and the release's record then has
 * no mark of the check.
 */
export const isDigest = (revision: string): boolean => !revision.includes("/");

/**
 * Whether the newest revision has the same objects as the one before, for which Helm has waited
 * with success.
 */
export async function repeatsDeployed(api: KubernetesApi, named: Named): Promise<boolean> {
  const revisions = await listRevisions(api, named.namespace, named.release);
  if (revisions[1]?.status !== "superseded") return false;
  const [newest, former] = await Promise.all(
    revisions.slice(0, 2).map((revision) => storedRelease(api, revision)),
  );
  return newest?.manifest === former?.manifest;
}
