import type { Get } from "../../../kubernetes/live/api/helm-records";
import type { Metadata } from "../../../kubernetes/live/api/types";
import { isReady, type Pod, shouldRun } from "../../../kubernetes/live/pods/pod";
import type { Named } from "../../../lifecycle/steps";
import { itemsAt } from "../../upgrade/cluster";

/** A Deployment or a ReplicaSet. */
interface Workload {
  readonly metadata: Metadata;
  readonly spec: { readonly replicas: number };
  readonly status: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly { readonly type: string; readonly message?: string }[];
  };
}

/** The state of a release from images, whose workloads are Deployments. */
export interface Rollout {
  /** The pods that are meant to run, and have the newest template. */
  readonly pods: readonly Pod[];
  /** Why pods are missing: "the old pod of db is stopping". */
  readonly missing: readonly string[];
  /** Whether a pod is being deleted, and still has its share of a node. */
  readonly isStopping: boolean;
}

export const isComplete = ({ pods, missing }: Rollout) =>
  missing.length === 0 && pods.every(isReady);

const revisionOf = ({ metadata }: Workload) =>
  metadata.annotations?.["deployment.kubernetes.io/revision"];

const ownedBy = <Owned extends Pod | Workload>(all: readonly Owned[], owner?: Workload) =>
  all.filter(({ metadata }) => owner && metadata.ownerReferences?.[0]?.uid === owner.metadata.uid);

export async function readRollout(get: Get, { release, namespace }: Named): Promise<Rollout> {
  const selector = encodeURIComponent(`app.kubernetes.io/instance=${release}`);
  const list = <Item>(group: string, kind: string) =>
    itemsAt<Item>(get, `/${group}/v1/namespaces/${namespace}/${kind}?labelSelector=${selector}`);
  const [deployments, replicaSets, all] = await Promise.all([
    list<Workload>("apis/apps", "deployments"),
    list<Workload>("apis/apps", "replicasets"),
    list<Pod>("api", "pods"),
  ]);
  const stopping = all.filter(({ metadata }) => metadata.deletionTimestamp !== undefined);
  const parts = deployments.map((deployment) => {
    const { metadata, spec, status } = deployment;
    const own = ownedBy(replicaSets, deployment);
    const newest = own.find((one) => revisionOf(one) === revisionOf(deployment));
    // Until then, the newest ReplicaSet is the one that Helm has just replaced.
    const isSeen = status.observedGeneration === metadata.generation;
    const pods = isSeen ? ownedBy(all, newest).filter(shouldRun) : [];
    if (isSeen && pods.length >= spec.replicas) return { pods, missing: [] };
    const refusal = status.conditions?.find(({ type }) => type === "ReplicaFailure")?.message;
    const reason = own.some((one) => ownedBy(stopping, one).length > 0)
      ? `the old pod of ${metadata.name} is stopping`
      : `${metadata.name} lacks a pod${refusal === undefined ? "" : `: ${refusal}`}`;
    return { pods, missing: [reason] };
  });
  return {
    pods: parts.flatMap(({ pods }) => pods),
    missing: parts.flatMap(({ missing }) => missing),
    isStopping: stopping.length > 0,
  };
}
