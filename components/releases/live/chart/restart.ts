/**
 * Restarts the workloads of a chart whose configuration has changed. Each is marked before Helm
 * runs, so that an interrupted run loses no restart. The mark is a digest of its template, since
 * one that Helm changes gets new pods in any case.
 */
import { sha256 } from "#provider/text";
import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import { annotationsOf } from "#components/kubernetes/live/api/fields";
import { listRevisions, type StoredRelease } from "#components/kubernetes/live/api/helm-records";
import type { Named } from "#components/data/lifecycle/steps";
import { at } from "../../charts/objects";
import { usersOfOwnSecret } from "../../charts/restarts";
import { markUnchecked } from "../../kinds/release-check/passed";
import type { Released } from "../manifest";
import { type LiveWorkload, liveWorkloads } from "./next-revision";

const annotation = "croft.internal/configured";

const patch = (api: KubernetesApi, { place }: LiveWorkload, body: object) =>
  api.patch(place.path, body);

const annotated = (value: string | null) => ({
  metadata: { annotations: { [annotation]: value } },
});

const templateDigest = ({ live }: LiveWorkload) =>
  sha256(JSON.stringify(at(live, "spec.template"))).slice(0, 16);

/** One that is stopped for its backup starts on the new configuration in any case. */
export async function markForRestart(api: KubernetesApi, workload: LiveWorkload): Promise<void> {
  if (at(workload.live, "spec.replicas") === 0) return;
  await patch(api, workload, annotated(templateDigest(workload)));
}

/**
 * After a change of the Secret `RELEASE-secrets`, for which Helm makes no revision of the chart.
 */
export async function markUsersOfOwnSecret(
  api: KubernetesApi,
  newest: StoredRelease,
): Promise<void> {
  const { name: release, namespace } = newest;
  const users = await liveWorkloads(api, usersOfOwnSecret(newest), { release, namespace });
  if (users.length === 0) return;
  for (const workload of users) await markForRestart(api, workload);
  const [revision] = await listRevisions(api, namespace, release);
  await markUnchecked(api, revision!);
}

/** @returns whether any of these objects had a mark */
export async function restartMarked(
  api: KubernetesApi,
  objects: readonly Released[],
  named: Named,
): Promise<boolean> {
  const markOf = ({ live }: LiveWorkload) => annotationsOf(live)[annotation];
  const marked = (await liveWorkloads(api, objects, named)).filter(markOf);
  const restart = { spec: { template: annotated(new Date().toISOString()) } };
  for (const workload of marked) {
    const hasSamePods = markOf(workload) === templateDigest(workload);
    await patch(api, workload, { ...annotated(null), ...(hasSamePods && restart) });
  }
  return marked.length > 0;
}
