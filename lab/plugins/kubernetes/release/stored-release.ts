import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import {
  listRevisions,
  storedRelease,
  type StoredRelease,
} from "#components/kubernetes/live/api/helm-records";
import type { ClusterApi } from "../cluster-api";

/** Reads Helm's records, and the objects that belong to them, through the cluster's API. */
export const getFrom = (api: ClusterApi): Pick<KubernetesApi, "get"> => ({
  get: <T>(path: string, accept = "application/json") =>
    api.request("GET", path, accept) as Promise<T>,
});

/** The newest revision; undefined if there is no such release. */
export async function newestRelease(
  api: ClusterApi,
  namespace: string,
  name: string,
): Promise<StoredRelease | undefined> {
  const get = getFrom(api);
  const [newest] = await listRevisions(get, namespace, name);
  return newest && storedRelease(get, newest);
}
