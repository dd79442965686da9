import { isDeepStrictEqual } from "node:util";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import { listRevisions } from "../../kubernetes/live/api/helm-records";
import type { Named } from "../../data/lifecycle/steps";
import { lastDeployed } from "../live/record";
import { versionsIn } from "../upgrade/record";
import type { Revised } from "../upgrade/changes";
import { sameVersions } from "../upgrade/versions";

/**
 * Prepares the installation of a release that is deployed but missing from the state, as after a
 * killed run. Helm refuses to install under a name that is in use, but adopts the objects of a
 * release that has no records. So the records are deleted, if the installation repeats the deployed
 * revision: Helm would not remove what another revision lacks.
 * @returns why the release has to be imported instead; undefined if Helm can install it now
 */
export async function prepareAdoption(
  api: KubernetesApi,
  { release, namespace, values, versions }: Named & Revised,
): Promise<string | undefined> {
  const deployed = await lastDeployed(api, namespace, release);
  if (deployed === undefined) return undefined;
  const refusal = (why: string) =>
    `${release} is installed but missing from the state, and ${why}; import it with \`pulumi import\`, as ` +
    "docs/recovery/troubleshooting.md#a-helm-release-is-missing-from-the-state shows";
  if (deployed.hooks?.some(({ events = [] }) => events.some((event) => event.endsWith("-install"))))
    return refusal("its chart's install hooks must not run on existing data");
  const declared: unknown = JSON.parse(JSON.stringify(values));
  if (
    !sameVersions(versionsIn(deployed), versions) ||
    !isDeepStrictEqual(deployed.config ?? {}, declared)
  )
    return refusal("differs from the inventory");
  // The newest goes last, so that an interrupted run finds the same case again.
  for (const { path } of (await listRevisions(api, namespace, release)).toReversed())
    await api.delete(path);
  return undefined;
}
