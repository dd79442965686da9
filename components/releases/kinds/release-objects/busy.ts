import type { Session } from "#provider/kind";
import { poll } from "#provider/poll";
import type { KubernetesApi } from "#components/kubernetes/live/api/api";
import {
  describeOperation,
  inheritedHolder,
  isLive,
  type Lease,
  leaseLabel,
  leasesPath,
  leasePath,
  operationOf,
  refuseIfRunsPulumi,
} from "#components/data/lifecycle/lease";

type Api = Pick<KubernetesApi, "get" | "delete">;

/**
 * The Lease of an operation on the release that is not a part of this run. That of an upgrade is,
 * since a stack has one run at a time.
 * @throws SilentApiError, RefusedError
 */
export async function foreignLease(api: Api, release: string): Promise<Lease | undefined> {
  const selector = encodeURIComponent(`${leaseLabel}=${release}`);
  const path = `${leasesPath}?labelSelector=${selector}`;
  const list = await api.get<{ readonly items?: readonly Lease[] }>(path);
  return list?.items?.find(
    (lease) =>
      isLive(lease) &&
      operationOf(lease) !== "upgrade" &&
      lease.spec.holderIdentity !== inheritedHolder(release),
  );
}

/**
 * Returns when that operation has finished or its Lease has expired. There is no timeout, since the
 * first backup of many files takes hours, and one that stalls ends by itself. Only an upgrade then
 * takes the Lease, so another change does not keep out an operation that begins in the same
 * seconds.
 */
export async function awaitForeignLease(
  session: Pick<Session, "signal" | "progress">,
  api: Api,
  release: string,
  intervalSeconds = 2,
): Promise<void> {
  const isIdle = async () => {
    const lease = await foreignLease(api, release);
    if (lease === undefined) return true;
    refuseIfRunsPulumi(release, lease);
    session.progress(`waiting for ${describeOperation(lease)} of ${release}`);
    return undefined;
  };
  await poll(session, Infinity, isIdle, intervalSeconds);
}

/**
 * After Helm has failed, no ReleaseCheck follows that would free the Lease. Without it, the
 * backup's host starts what is still stopped.
 */
export async function freeUpgradeLease(api: Api, release: string): Promise<void> {
  const path = leasePath(release);
  const lease = await api.get<Lease>(path);
  if (lease === undefined || operationOf(lease) !== "upgrade") return;
  await api.delete(path);
}
