/** Helm calls a revision `deployed` as soon as it has written the objects, so its record gets an annotation once it has passed its check. */
import type { KubernetesApi } from "../../../kubernetes/live/api/api";
import {
  getFrom,
  listRevisions,
  type Revision,
  storedRelease,
} from "../../../kubernetes/live/api/helm-records";
import type { Named } from "../../../lifecycle/steps";

/** Helm would copy a label to the next revision. */
const annotation = "croft.internal/checked";

export const hasPassed = ({ annotations }: Revision) => annotation in annotations;

export async function markPassed(api: KubernetesApi, { path }: Revision): Promise<void> {
  const body = { metadata: { annotations: { [annotation]: "true" } } };
  await api.request({ method: "PATCH", path, type: "application/merge-patch+json", body });
}

/** Whether the newest revision has the same objects as the one before, for which Helm has waited with success. */
export async function repeatsDeployed(api: KubernetesApi, named: Named): Promise<boolean> {
  const revisions = await listRevisions(getFrom(api), named.namespace, named.release);
  if (revisions[1]?.status !== "superseded") return false;
  const [newest, former] = await Promise.all(
    revisions.slice(0, 2).map((revision) => storedRelease(getFrom(api), revision)),
  );
  return newest?.manifest === former?.manifest;
}

/** "web/7". In another namespace, the revisions of a release count from 1 again. */
export const revisionName = (namespace: string, revision: number) => `${namespace}/${revision}`;
