import type { Session } from "../../../../provider/kind";
import { poll } from "../../../../provider/poll";
import type { KubernetesApi } from "../../../kubernetes/live/api/api";
import { leaseLabel } from "../../live/lease";
import type { ReleaseObjectsInputs } from "./resource";

type Named = Pick<ReleaseObjectsInputs, "namespace" | "release">;

interface Lease {
  readonly spec: {
    readonly holderIdentity: string;
    readonly renewTime: string;
    readonly leaseDurationSeconds: number;
  };
}

/** "a backup" or "a restore or import", if one is running on the release. @throws SilentApiError, RefusedError */
export async function runningWork(
  api: Pick<KubernetesApi, "request">,
  { namespace, release }: Named,
): Promise<string | undefined> {
  const selector = encodeURIComponent(`${leaseLabel}=${release}`);
  const path = `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases?labelSelector=${selector}`;
  const list = await api.request<{ readonly items?: readonly Lease[] }>({ method: "GET", path });
  const held = list?.items?.find(
    ({ spec }) => Date.parse(spec.renewTime) + spec.leaseDurationSeconds * 1000 > Date.now(),
  );
  return held && (held.spec.holderIdentity === "backup" ? "a backup" : "a restore or import");
}

/**
 * Returns when the backup, restore or import has finished or its Lease has expired. There is no timeout, since the first
 * backup of many files takes hours.
 */
export async function awaitWork(
  session: Session,
  api: Pick<KubernetesApi, "request">,
  inputs: Named,
  intervalSeconds = 2,
): Promise<void> {
  const isIdle = async () => {
    const work = await runningWork(api, inputs);
    if (work !== undefined) session.progress(`waiting for ${work} of ${inputs.release}`);
    return work === undefined || undefined;
  };
  await poll(session, Infinity, isIdle, intervalSeconds);
}
