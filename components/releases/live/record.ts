import { gzipSync } from "node:zlib";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import {
  isUnfinished,
  isUninstalled,
  listRevisions,
  type Revision,
  storedRelease,
  type StoredRelease,
} from "../../kubernetes/live/api/helm-records";
import type { Named } from "../../data/lifecycle/steps";

/** What Helm has recorded about a release. */
export interface Records {
  /**
   * The newest revision, whatever its status; undefined if there is no release, or if it is
   * uninstalled.
   */
  readonly newest?: StoredRelease | undefined;
  /** The newest revision, if it is unfinished or uninstalled: the objects match no record. */
  readonly pending?: Revision;
  /** The newest revision, if it failed, or if none is deployed: Helm continues from there. */
  readonly failed?: StoredRelease | undefined;
  /**
   * The newest deployed revision; undefined if there is no release, or if one of the above is set.
   */
  readonly deployed?: StoredRelease | undefined;
}

/** @throws SilentApiError, RefusedError */
export async function recordsOf(
  api: KubernetesApi,
  namespace: string,
  release: string,
): Promise<Records> {
  const revisions = await listRevisions(api, namespace, release);
  const [newest] = revisions;
  if (newest === undefined) return {};
  if (isUninstalled(newest.status)) return { pending: newest };
  if (isUnfinished(newest.status))
    return { pending: newest, newest: await storedRelease(api, newest) };
  const deployed = revisions.find(({ status }) => status === "deployed");
  const isFailed = newest.status === "failed" || deployed === undefined;
  const stored = await storedRelease(api, isFailed ? newest : deployed);
  return { newest: stored, ...(isFailed ? { failed: stored } : { deployed: stored }) };
}

/**
 * Ends an unfinished or uninstalled revision. A killed Helm leaves one, as does `--keep-history`,
 * and every later operation refuses: "another operation is in progress", "has no deployed
 * releases". The record has to stay: Pulumi's plugin has read its values as the applied ones, so
 * only a failed revision tells this run, or the next one, that Helm has work left.
 * @throws SilentApiError, RefusedError
 */
export async function markFailed(api: KubernetesApi, revision: Revision): Promise<void> {
  const stored = await storedRelease(api, revision);
  if (stored !== undefined) await setStatus(api, revision, stored, "failed");
}

/**
 * Whether a failed revision had written all its objects, and failed only while Helm waited for
 * them. @see helm pkg/action/{install,upgrade}.go
 */
export const wasApplied = ({ info: { description = "" } }: StoredRelease): boolean =>
  /^(Release|Upgrade) "[^"]*" failed: (post-upgrade hooks|timed out|context deadline|client rate limiter)/.test(
    description,
  );

/**
 * Helm patches from the last deployed revision, so a field that a failed one has added would
 * outlast every later revision, also a rollback. If none is deployed, Helm patches from the failed
 * one.
 */
export async function supersedeBy(api: KubernetesApi, failed: StoredRelease): Promise<void> {
  for (const revision of await listRevisions(api, failed.namespace, failed.name)) {
    const stored = revision.status === "deployed" && (await storedRelease(api, revision));
    if (stored) await setStatus(api, revision, stored, "superseded");
  }
}

async function setStatus(
  api: KubernetesApi,
  revision: Revision,
  stored: StoredRelease,
  status: string,
): Promise<void> {
  const body = {
    metadata: { labels: { status } },
    data: recordData({ ...stored, info: { ...stored.info, status } }),
  };
  await api.patch(revision.path, body);
}

/** The `data` of the Secret in which Helm stores a revision. */
export const recordData = (stored: StoredRelease) => ({
  release: btoa(gzipSync(JSON.stringify(stored)).toString("base64")),
});

/** The last revision that has succeeded; undefined if none has. */
export async function lastDeployed(
  api: KubernetesApi,
  namespace: string,
  release: string,
): Promise<StoredRelease | undefined> {
  const revision = (await listRevisions(api, namespace, release)).find(
    ({ status }) => status === "deployed",
  );
  return revision && storedRelease(api, revision);
}

/** The newest revision of a release, whatever its status; undefined if it is not installed. */
export async function newestRevision(api: KubernetesApi, { namespace, release }: Named) {
  const [newest] = await listRevisions(api, namespace, release);
  return newest && storedRelease(api, newest);
}
