import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import { enforcer } from "#components/kubernetes/policy-enforcer";
import type { Released } from "../../live/manifest";

/** The API accepts a NetworkPolicy whether or not anything enforces it, so nothing else warns the owner. */
export async function policyWarnings(
  api: Pick<KubernetesApi, "get">,
  release: string,
  objects: readonly Released[],
): Promise<string[]> {
  const names = objects
    .filter(({ kind }) => kind === "NetworkPolicy")
    .map(({ metadata }) => metadata.name);
  if (names.length === 0) return [];
  const path = `/apis/apps/v1/namespaces/${enforcer.namespace}/daemonsets/${enforcer.name}`;
  if ((await api.get(path)) !== undefined) return [];
  return [
    `releases.${release}: flannel enforces no NetworkPolicy, so the chart's (${names.join(", ")}) will block no traffic; ` +
      "remove `networkPolicies: false` from `kubernetes`, or protect its pods with passwords and disable the policy in `values`",
  ];
}
