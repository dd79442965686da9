import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import type { Fields } from "#components/kubernetes/live/api/fields";
import { at, listAt } from "../../charts/objects";
import { isConfiguration, refersTo } from "../../charts/restarts";
import type { Released } from "../../live/manifest";
import { replaceablePods } from "#components/kubernetes/live/pods/replace";

/** The names of the pods that have started on the edited data of a ConfigMap or Secret, and would keep them after its repair. */
export async function podsOnEdit(
  api: KubernetesApi,
  path: string,
  { kind, metadata }: Released,
  differing: readonly string[],
): Promise<string[]> {
  if (!isConfiguration(kind) || !differing.some((field) => /^(data|binaryData)\b/.test(field)))
    return [];
  const live = await api.get<Fields>(path);
  const pods = await replaceablePods(api, `/api/v1/namespaces/${metadata.namespace}/pods`);
  return pods.filter((pod) => live && hasStartedOn(pod, live)).map((pod) => pod.metadata.name);
}

/** The API notes when somebody has set a key, but not when one was removed. Then every pod that uses the object counts. */
export function hasStartedOn(pod: object, edited: Fields): boolean {
  const usesIt = refersTo(at(pod, "spec"), String(edited["kind"]), at(edited, "metadata.name"));
  const [since = ""] = listAt(edited, "metadata.managedFields")
    .filter(({ manager }) => !/^(helm|pulumi|croft)/i.test(String(manager)))
    .map(({ time }) => String(time))
    .sort();
  // The API's timestamps sort as text. A container that does not run may have failed on the edit.
  return (
    usesIt &&
    listAt(pod, "status.containerStatuses").some(
      (status) => String(at(status, "state.running.startedAt") ?? since) >= since,
    )
  );
}
