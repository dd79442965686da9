import { sameValue } from "#provider/grpc/detailed-diff";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import { annotationsOf, type Fields } from "../../kubernetes/live/api/fields";
import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import { at } from "../charts/objects";
import { applyReleased } from "../kinds/release-objects/applying";
import { releasedObjects } from "../live/manifest";
import { Resources, within } from "../kinds/release-objects/resources";
import { heldAnnotation, isLeftStopped } from "../kinds/release-objects/survey";

/**
 * Starts each stopped workload that Helm has updated, but for which the chart declares no
 * `replicas`. Its other pods may need it.
 */
export async function startUndeclared(api: KubernetesApi, newest: StoredRelease): Promise<void> {
  const { name: release, namespace } = newest;
  const resources = new Resources(api);
  for (const object of releasedObjects(newest.manifest, release, namespace)) {
    if (
      !["Deployment", "StatefulSet"].includes(object.kind) ||
      at(object, "spec.replicas") !== undefined
    )
      continue;
    const place = (await resources.placeOf(object, namespace))!;
    const live = await api.get<Fields>(place.path);
    if (live === undefined || !isLeftStopped(live, object)) continue;
    const applied = await applyReleased(api, place.path, within(object, place), { dryRun: true });
    if (
      !("object" in applied) ||
      !sameValue(at(live, "spec.template"), at(applied.object, "spec.template"))
    )
      continue;
    const body = { spec: { replicas: parseInt(String(annotationsOf(live)[heldAnnotation])) } };
    await api.patch(place.path, body);
  }
}
