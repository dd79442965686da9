import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import { fieldsOf } from "#components/kubernetes/live/api/fields";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";
import {
  hasFailed,
  isUnready,
  maxListedPods,
  type Pod,
  troubleOf,
} from "#components/kubernetes/live/pods/pod";
import { type Released, releasedObjects } from "../../live/manifest";

/**
 * Pods of a release that are not ready, and why: "pod visits-5f4b78d47c-bnjx4: web is waiting,
 * ErrImagePull: not found". Helm waits for them and reports only a timeout. What a terminated
 * container printed is left out: it may hold anything.
 * @throws ManifestError, and whatever `get` does
 */
export async function unreadyPods(api: KubernetesApi, stored: StoredRelease): Promise<string[]> {
  const sentences = (await podsByWorkload(api, stored))
    .flatMap(({ pods }) => pods)
    .filter((pod) => isUnready(pod) || hasFailed(pod))
    .map((pod) => `pod ${pod.metadata.name}: ${troubleOf(pod)}`);
  return [...new Set(sentences)].sort().slice(0, maxListedPods);
}

/**
 * The pods of each workload of a release and of each hook that is running or has failed, and the
 * path of their collection in the API.
 * @throws ManifestError, and whatever `get` does
 */
export function podsByWorkload(
  api: KubernetesApi,
  { manifest, hooks = [], name, namespace }: StoredRelease,
): Promise<{ readonly path: string; readonly pods: readonly Pod[] }[]> {
  const unfinished = hooks.filter((hook) =>
    ["Running", "Failed"].includes(hook.last_run?.phase ?? ""),
  );
  const workloads = [...unfinished.map((hook) => hook.manifest ?? ""), manifest]
    .flatMap((text) => releasedObjects(text, name, namespace))
    .filter((object) => object.kind === "Pod" || labelsOfPods(object) !== "");
  return Promise.all(workloads.map((object) => podsOfWorkload(api, object, namespace)));
}

/** @param namespace of a workload that names none */
async function podsOfWorkload(api: KubernetesApi, object: Released, namespace: string) {
  const path = `/api/v1/namespaces/${object.metadata.namespace ?? namespace}/pods`;
  const query =
    object.kind === "Pod"
      ? `fieldSelector=${encodeURIComponent(`metadata.name=${object.metadata.name}`)}`
      : `labelSelector=${encodeURIComponent(labelsOfPods(object))}`;
  const list = await api.get(`${path}?${query}`);
  return { path, pods: (list as { items?: readonly Pod[] } | undefined)?.items ?? [] };
}

/** Label selector of a workload's pods: "app=visits,part=web"; "" if it has none. */
function labelsOfPods({ kind, metadata, spec }: Released): string {
  if (kind === "Job") return `job-name=${metadata.name}`;
  return Object.entries(fieldsOf(fieldsOf(fieldsOf(spec)["selector"])["matchLabels"]))
    .map(([key, value]) => `${key}=${String(value)}`)
    .join(",");
}
