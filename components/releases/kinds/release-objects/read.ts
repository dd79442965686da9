import { HttpsApi } from "#components/kubernetes/live/api/https";
import { enforcer } from "#components/kubernetes/policy-enforcer";
import type { Session } from "#provider/kind";
import { poll } from "#provider/poll";
import { firstThenOthers } from "#provider/silence";
import {
  type KubernetesApi,
  RefusedError,
  SilentApiError,
} from "#components/kubernetes/live/api/api";
import { credentialsOf } from "#components/kubernetes/live/api/kubeconfig";
import { type Lease } from "#components/data/lifecycle/lease";
import type { Versions } from "../../upgrade/versions";
import { foreignLease } from "./busy";
import { resetContainers } from "./containers";
import { ManifestError, type Released } from "../../live/manifest";
import { type Records, recordsOf, wasApplied } from "../../live/record";
import type { ReleaseObjectsInputs } from "./resource";
import { survey, type Surveyed } from "./survey";
import { unreadyPods } from "./unready";
import { versionsFound } from "../../upgrade/read";

/** Seconds for the API to come up, since this run may have just repaired it. */
const timeoutSeconds = 60;
/** Seconds between two attempts, each of which tries every API server of the site. */
const intervalSeconds = 2;

export async function readWithRetries(
  session: Session,
  inputs: ReleaseObjectsInputs,
): Promise<Seen> {
  let lastError = "";
  const attempt = async () => {
    const seen = await readRelease(inputs);
    if (!("reasons" in seen)) return seen;
    lastError = seen.reasons.map(({ message }) => message).join("; ");
    if (!seen.reasons.some((reason) => reason instanceof SilentApiError))
      throw new Error(lastError);
    session.progress(`waiting for the API of ${inputs.cluster}`);
    return undefined;
  };
  const seen = await poll(session, timeoutSeconds, attempt, intervalSeconds);
  if (seen === undefined) throw new Error(lastError);
  return seen;
}

export interface Found extends Records {
  /**
   * The objects of the deployed revision. None if the newest revision failed: its changes are not
   * reverted, since the revision that follows would only make them again.
   */
  readonly surveyed: readonly Surveyed[];
  /** The pods of the failed revision that are not ready, and why. */
  readonly unready: readonly string[];
  /**
   * How the containers of the failed revision were edited, as happens in the search for the cause.
   */
  readonly edits: Readonly<Record<string, string>>;
  /** The Lease of another operation that is running. */
  readonly work: Lease | undefined;
  /** The versions that its data belong to; undefined if it is not installed. */
  readonly versions: Versions | undefined;
  readonly warnings: readonly string[];
}

interface Seen extends Found {
  /** The caller has to close it. */
  readonly api: HttpsApi;
  /** Whether the kubeconfig's own server has failed, so that this is another. */
  readonly isDetour: boolean;
}

export async function find(
  api: HttpsApi,
  { namespace, release }: ReleaseObjectsInputs,
): Promise<Found> {
  const records = await recordsOf(api, namespace, release);
  const { deployed, failed } = records;
  const surveyed = deployed === undefined ? [] : await survey(api, deployed);
  const objects = surveyed.map(({ object }) => object);
  return {
    ...records,
    surveyed,
    versions: await versionsFound(api, records, surveyed),
    warnings: await policyWarnings(api, release, objects),
    // After the survey: a backup takes its Lease before it stops anything.
    work: await foreignLease(api, release),
    edits: failed && wasApplied(failed) ? await resetContainers(api, failed, { dryRun: true }) : {},
    unready: failed === undefined ? [] : await unreadyPods(api, failed),
  };
}

/** Surveys the release through the first server that answers; if none does, returns why. */
export async function readRelease(
  inputs: ReleaseObjectsInputs,
): Promise<Seen | { readonly reasons: readonly Error[] }> {
  const { kubeconfig, otherServers, serverName } = inputs;
  const credentials = credentialsOf(kubeconfig);
  const results = await firstThenOthers(
    [credentials.server, ...otherServers],
    async (server): Promise<Seen | { reason: Error }> => {
      const api = new HttpsApi(credentials, server, serverName);
      try {
        return { api, isDetour: server !== credentials.server, ...(await find(api, inputs)) };
      } catch (error) {
        api.close();
        if (expected.some((kind) => error instanceof kind)) return { reason: error as Error };
        throw error;
      }
    },
    (result) => "api" in result,
  );
  const [first, ...others] = results.flatMap((result) => ("api" in result ? [result] : []));
  for (const { api } of others) api.close();
  return (
    first ?? { reasons: results.flatMap((result) => ("reason" in result ? [result.reason] : [])) }
  );
}

const expected = [SilentApiError, RefusedError, ManifestError];

/**
 * The API accepts a NetworkPolicy whether or not anything enforces it, so nothing else warns the
 * owner.
 */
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
