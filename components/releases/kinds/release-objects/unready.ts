import { fieldsOf } from "../../../kubernetes/live/api/fields";
import type { Get, StoredRelease } from "../../../kubernetes/live/api/helm-records";
import {
  hasFailed,
  isUnready,
  maxListedPods,
  type Pod,
  troubleOf,
} from "../../../kubernetes/live/pods/pod";
import { type Released, releasedObjects } from "./manifest";

/**
 * Pods of a release that are not ready, and why: "pod visits-5f4b78d47c-bnjx4: web is waiting, ErrImagePull: not found".
 * Helm waits for them and reports only a timeout. What a terminated container printed is left out: it may hold anything.
 * @throws ManifestError, and whatever `get` does
 */
export async function unreadyPods(
  get: Get,
  { manifest, name, namespace }: StoredRelease,
): Promise<string[]> {
  const lists = await Promise.all(
    releasedObjects(manifest, name, namespace).flatMap((object) => {
      const labels = labelsOfPods(object);
      if (labels === "") return [];
      const pods = `/api/v1/namespaces/${object.metadata.namespace ?? namespace}/pods`;
      return [get(`${pods}?labelSelector=${encodeURIComponent(labels)}`, "application/json")];
    }),
  );
  const found = lists.flatMap(
    (list) => (list as { items?: readonly Pod[] } | undefined)?.items ?? [],
  );
  const sentences = found
    .filter((pod) => isUnready(pod) || hasFailed(pod))
    .map((pod) => `pod ${pod.metadata.name}: ${troubleOf(pod)}`);
  return [...new Set(sentences)].sort().slice(0, maxListedPods);
}

/** Label selector of a workload's pods: "app=visits,part=web"; "" if it has none. */
function labelsOfPods({ kind, metadata, spec }: Released): string {
  if (kind === "Job") return `job-name=${metadata.name}`;
  return Object.entries(fieldsOf(fieldsOf(fieldsOf(spec)["selector"])["matchLabels"]))
    .map(([key, value]) => `${key}=${String(value)}`)
    .join(",");
}
