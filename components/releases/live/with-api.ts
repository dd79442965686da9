import { KubernetesApi } from "../../kubernetes/live/api/api";
import { credentialsOf } from "../../kubernetes/live/api/kubeconfig";

/** Opens the API for the work, and closes it afterwards. @param milliseconds the timeout of each request */
export function withApi<T>(
  kubeconfig: string,
  work: (api: KubernetesApi) => Promise<T>,
  milliseconds?: number,
): Promise<T> {
  const api = new KubernetesApi(credentialsOf(kubeconfig), undefined, undefined, milliseconds);
  return work(api).finally(() => api.close());
}
