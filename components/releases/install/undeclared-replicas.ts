import { sameValue } from "../../../provider/grpc/detailed-diff";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import { annotationsOf, type Fields } from "../../kubernetes/live/api/fields";
import { isUnfinished } from "../../kubernetes/live/api/helm-records";
import { at } from "../charts/objects";
import { applyReleased } from "../kinds/release-objects/applying";
import { releasedObjects } from "../kinds/release-objects/manifest";
import { recordsOf } from "../kinds/release-objects/record";
import { Resources, within } from "../kinds/release-objects/resources";
import { heldAnnotation, isLeftStopped } from "../kinds/release-objects/survey";

/**
 * While Helm runs, starts each stopped workload that it has updated, but for which the chart declares no `replicas`. The pods that
 * Helm waits for may need it.
 */
export async function startUndeclared(
  api: KubernetesApi,
  namespace: string,
  release: string,
): Promise<void> {
  const { newest } = await recordsOf(api, namespace, release);
  if (newest === undefined || !isUnfinished(newest.info.status)) return;
  const resources = new Resources(api);
  for (const object of releasedObjects(newest.manifest, release, namespace)) {
    if (
      !["Deployment", "StatefulSet"].includes(object.kind) ||
      at(object, "spec.replicas") !== undefined
    )
      continue;
    const place = (await resources.placeOf(object, namespace))!;
    const live = await api.request<Fields>({ method: "GET", path: place.path });
    if (live === undefined || !isLeftStopped(live, object)) continue;
    const applied = await applyReleased(api, place.path, within(object, place), "try");
    if (
      !("object" in applied) ||
      !sameValue(at(live, "spec.template"), at(applied.object, "spec.template"))
    )
      continue;
    const body = { spec: { replicas: parseInt(String(annotationsOf(live)[heldAnnotation])) } };
    await api.request({
      method: "PATCH",
      path: place.path,
      type: "application/merge-patch+json",
      body,
    });
  }
}
