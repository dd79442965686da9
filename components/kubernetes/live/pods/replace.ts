import type { Session } from "#provider/kind";
import type { KubernetesApi } from "../api/api";
import { isReady, type Pod } from "./pod";
import { poll } from "#provider/poll";

interface AccountPod extends Pod {
  readonly metadata: Pod["metadata"] & {
    readonly creationTimestamp: string;
    readonly ownerReferences?: readonly unknown[];
  };
  readonly spec: NonNullable<Pod["spec"]>;
}

/** How long to wait for a pod's replacement. Why one does not start is reported elsewhere. */
const timeoutSeconds = 60;

/**
 * Names of pods that are older than the service account they run as. The API treats a recreated
 * account as another one and refuses these pods until the kubelet renews their token, up to 48
 * minutes later. Only pods with a token, and with an owner that recreates them, count.
 *
 * @param path of the account: "/api/v1/namespaces/web/serviceaccounts/visits"
 * @throws SilentApiError, RefusedError
 */
export async function outlivedPodsOf(api: KubernetesApi, path: string): Promise<string[]> {
  const account = await api.get<AccountPod>(path);
  if (account === undefined) return [];
  const { creationTimestamp } = account.metadata;
  const older = (await replaceablePods(api, podsOf(path))).filter(
    // The API's timestamps sort as text.
    ({ metadata }) => metadata.creationTimestamp < creationTimestamp,
  );
  return older.filter(hasToken).map(({ metadata }) => metadata.name);
}

/** Replaces those. @throws SilentApiError, RefusedError */
export async function renewOutlived(
  session: Session,
  api: KubernetesApi,
  path: string,
): Promise<void> {
  await replacePods(
    session,
    api,
    podsOf(path),
    await outlivedPodsOf(api, path),
    "is older than its service account",
  );
}

/**
 * Replaces pods one after another, waiting for each replacement.
 * @param list the path of a list that has them
 */
export async function replacePods(
  session: Session,
  api: KubernetesApi,
  list: string,
  names: readonly string[],
  reason: string,
): Promise<void> {
  if (names.length === 0) return;
  const wanted = readyOf(await replaceablePods(api, list));
  for (const name of names) {
    session.progress(`restarting ${name}, which ${reason}`);
    await api.delete(`${list.split("?")[0]}/${name}`);
    await poll(session, timeoutSeconds, async () =>
      readyOf((await replaceablePods(api, list)).filter((pod) => pod.metadata.name !== name)) >=
      wanted
        ? true
        : undefined,
    );
  }
}

const podsOf = (account: string) =>
  account.replace(/serviceaccounts\/(?=[^/]*$)/, "pods?fieldSelector=spec.serviceAccountName=");

/** The pods of a list that have an owner, have not finished, and are not being deleted. */
export async function replaceablePods(api: KubernetesApi, path: string): Promise<AccountPod[]> {
  return (await api.list<AccountPod>(path)).filter(
    ({ metadata, status }) =>
      metadata.deletionTimestamp === undefined &&
      metadata.ownerReferences?.length &&
      !["Succeeded", "Failed"].includes(status?.phase ?? ""),
  );
}

const hasToken = ({ spec }: AccountPod) =>
  spec.volumes?.some(({ projected }) =>
    projected?.sources?.some(({ serviceAccountToken }) => serviceAccountToken !== undefined),
  ) === true;

const readyOf = (pods: readonly Pod[]) => pods.filter(isReady).length;
