/**
 * Helm calls a revision `deployed` as soon as it has written the objects, so its record gets an
 * annotation once it has passed its check.
 */
import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import type { Revision } from "#components/kubernetes/live/api/helm-records";

/** Helm would copy a label to the next revision. */
export const checkedAnnotation = "croft.internal/checked";

export const hasPassed = ({ annotations }: Revision) => checkedAnnotation in annotations;

export const markPassed = (api: KubernetesApi, revision: Revision) =>
  annotate(api, revision, "true");

export const markUnchecked = (api: KubernetesApi, revision: Revision) =>
  annotate(api, revision, null);

async function annotate(api: KubernetesApi, { path }: Revision, value: string | null) {
  const body = { metadata: { annotations: { [checkedAnnotation]: value } } };
  await api.patch(path, body);
}

/** "web/7". In another namespace, the revisions of a release count from 1 again. */
export const revisionName = (namespace: string, revision: number) => `${namespace}/${revision}`;
