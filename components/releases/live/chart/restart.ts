/**
 * Restarts the workloads of a chart whose configuration has changed. Each is marked before Helm runs, so that an interrupted run
 * loses no restart. After Helm, the mark is copied to its pods' template, which has no effect a second time.
 */
import type { KubernetesApi } from "../../../kubernetes/live/api/api";
import { annotationsOf } from "../../../kubernetes/live/api/fields";
import { getFrom } from "../../../kubernetes/live/api/helm-records";
import { type Pod, shouldRun } from "../../../kubernetes/live/pods/pod";
import type { Named } from "../../../lifecycle/steps";
import { at } from "../../charts/objects";
import type { Rollout } from "../../kinds/release-check/rollout";
import { releasedObjects } from "../../kinds/release-objects/manifest";
import { newestRevision } from "../../kinds/release-objects/record";
import { podsOfWorkload } from "../../kinds/release-objects/unready";
import { type LiveWorkload, liveWorkloads } from "./next-revision";

const annotation = "croft.internal/configured";

const patch = (api: KubernetesApi, { place }: LiveWorkload, body: object) =>
  api.request({ method: "PATCH", path: place.path, type: "application/merge-patch+json", body });

/** One that is stopped for its backup starts on the new configuration in any case. */
export async function markForRestart(api: KubernetesApi, workload: LiveWorkload): Promise<void> {
  if (at(workload.live, "spec.replicas") === 0) return;
  const annotations = { [annotation]: new Date().toISOString() };
  await patch(api, workload, { metadata: { annotations } });
}

/** @returns the workloads that have a mark */
export async function restartMarked(api: KubernetesApi, named: Named): Promise<LiveWorkload[]> {
  const newest = await newestRevision(getFrom(api), named);
  const objects = releasedObjects(newest?.manifest ?? "", named.release, named.namespace);
  const marked = (await liveWorkloads(api, objects, named)).filter(markOf);
  for (const workload of marked) {
    const annotations = { [annotation]: markOf(workload) };
    await patch(api, workload, { spec: { template: { metadata: { annotations } } } });
  }
  return marked;
}

/** Helm may remove the copy with the other annotations of a template, and the mark would then restart its pods again. */
export async function removeMark(api: KubernetesApi, workload: LiveWorkload): Promise<void> {
  await patch(api, workload, { metadata: { annotations: { [annotation]: null } } });
}

const markOf = ({ live }: LiveWorkload) => annotationsOf(live)[annotation];

export async function readRestarts(
  api: KubernetesApi,
  marked: readonly LiveWorkload[],
  namespace: string,
): Promise<Rollout> {
  const parts = await Promise.all(
    marked.map(async (workload) => {
      const { object, live } = workload;
      const { pods: all } = await podsOfWorkload(getFrom(api), object, namespace);
      const isRestarted = ({ metadata }: Pod) =>
        metadata.annotations?.[annotation] === markOf(workload);
      const pods = all.filter(isRestarted).filter(shouldRun);
      const wanted = Number(at(live, "spec.replicas") ?? at(live, "status.desiredNumberScheduled"));
      return {
        pods,
        missing: pods.length < wanted ? [`${object.metadata.name} is restarting`] : [],
        isStopping: all.some(({ metadata }) => metadata.deletionTimestamp !== undefined),
      };
    }),
  );
  return {
    pods: parts.flatMap(({ pods }) => pods),
    missing: parts.flatMap(({ missing }) => missing),
    isStopping: parts.some(({ isStopping }) => isStopping),
  };
}
