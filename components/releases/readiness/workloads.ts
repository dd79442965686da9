/** How far each kind of workload is with its newest template. Pure. */
import type { Metadata } from "../../kubernetes/live/api/types";
import {
  type ContainerStatus,
  isFailing,
  isReady,
  type Pod,
  shouldRun,
} from "../../kubernetes/live/pods/pod";
import { replacesAllPods } from "../charts/restarts";
import { hasFailed } from "../diagnosis/diagnose";
import { findingsOf } from "../diagnosis/findings";

/** The fields that its progress depends on, of whichever kind has them. */
export interface Workload {
  readonly metadata: Metadata;
  readonly spec: {
    readonly replicas?: number;
    readonly paused?: boolean;
    readonly suspend?: boolean;
  };
  readonly status: {
    readonly observedGeneration?: number;
    readonly updateRevision?: string;
    readonly desiredNumberScheduled?: number;
    readonly phase?: string;
    readonly loadBalancer?: { readonly ingress?: readonly unknown[] };
    readonly conditions?: readonly {
      readonly type: string;
      readonly status: string;
      readonly message?: string;
    }[];
  };
}

/** What else is in the namespace of a workload. */
export interface Surroundings {
  readonly pods: readonly Pod[];
  readonly replicaSets: readonly Workload[];
  readonly now: Date;
}

/** A workload's share of a `Rollout`. */
export interface Share {
  /** All its pods, of any template. */
  readonly owned?: readonly Pod[];
  readonly pods?: readonly Pod[];
  readonly missing?: string | undefined;
  readonly failure?: string;
  readonly blocking?: readonly Pod[];
}

const ownedBy = <Owned extends Pod | Workload>(all: readonly Owned[], owner: Workload) =>
  all.filter(({ metadata }) => metadata.ownerReferences?.[0]?.uid === owner.metadata.uid);

const conditionOf = ({ status }: Workload, type: string) =>
  status.conditions?.find((condition) => condition.type === type && condition.status === "True");

/** Until then, its status is about the template that Helm has just replaced. */
const isObserved = ({ metadata, status }: Workload) =>
  status.observedGeneration === metadata.generation;

/** @param updated those of its pods that have the newest template */
function replicated(workload: Workload, owned: readonly Pod[], updated: readonly Pod[]): Share {
  const { metadata, spec, status } = workload;
  const wanted = spec.replicas ?? status.desiredNumberScheduled ?? 0;
  // A DaemonSet keeps its pod on a node that is off, and does not count it.
  const pods = (isObserved(workload) ? updated.filter(shouldRun) : [])
    .sort((first, second) => Number(isReady(second)) - Number(isReady(first)))
    .slice(0, wanted);
  if (isObserved(workload) && pods.length === wanted) return { owned, pods };
  if (owned.some((pod) => pod.metadata.deletionTimestamp !== undefined))
    return { owned, pods, missing: `the old pod of ${metadata.name} is stopping` };
  // Its controller creates the next pod only when these are ready.
  if (!pods.every(isReady)) return { owned, pods };
  const refusal = conditionOf(workload, "ReplicaFailure")?.message;
  return { owned, pods, missing: `${metadata.name} lacks a pod${refusal ? `: ${refusal}` : ""}` };
}

function ofDeployment(deployment: Workload, { pods, replicaSets }: Surroundings): Share {
  const revisionOf = ({ metadata }: Workload) =>
    metadata.annotations?.["deployment.kubernetes.io/revision"];
  const own = ownedBy(replicaSets, deployment);
  const owned = own.flatMap((replicaSet) => ownedBy(pods, replicaSet));
  if (deployment.spec.paused) return { owned };
  const newest = own.find((replicaSet) => revisionOf(replicaSet) === revisionOf(deployment));
  return replicated(deployment, owned, newest ? ownedBy(pods, newest) : []);
}

/** @see kubernetes.io/docs/concepts/workloads/controllers/statefulset/#forced-rollback */
function ofStatefulSet(statefulSet: Workload, { pods, now }: Surroundings): Share {
  const owned = ownedBy(pods, statefulSet);
  const isUpdated = ({ metadata }: Pod) =>
    !replacesAllPods(statefulSet) ||
    metadata.labels?.["controller-revision-hash"] === statefulSet.status.updateRevision;
  const isBroken = (pod: Pod) => isFailing(pod, now) || findingsOf(pod, []).some(hasFailed);
  const outdated = owned.filter((pod) => shouldRun(pod) && !isUpdated(pod));
  return {
    ...replicated(statefulSet, owned, owned.filter(isUpdated)),
    blocking: isObserved(statefulSet) ? outdated.filter(isBroken) : [],
  };
}

function ofDaemonSet(daemonSet: Workload, { pods }: Surroundings): Share {
  const owned = ownedBy(pods, daemonSet);
  const generation = daemonSet.metadata.annotations?.["deprecated.daemonset.template.generation"];
  const isUpdated = ({ metadata }: Pod) =>
    !replacesAllPods(daemonSet) || metadata.labels?.["pod-template-generation"] === generation;
  return replicated(daemonSet, owned, owned.filter(isUpdated));
}

function ofJob(job: Workload, { pods }: Surroundings): Share {
  const { name, namespace } = job.metadata;
  const owned = ownedBy(pods, job);
  if (job.spec.suspend || conditionOf(job, "Complete")) return { owned };
  // The API's timestamps sort as text.
  const createdAt = ({ metadata }: Pod) => metadata.creationTimestamp ?? "";
  const attempts = owned
    .filter(({ status }) => status?.phase !== "Succeeded")
    .sort((first, second) => createdAt(first).localeCompare(createdAt(second)));
  const latest = attempts.slice(-1).map((pod) => asAttempt(pod, attempts.length - 1));
  const failed = conditionOf(job, "Failed");
  if (failed === undefined)
    return { owned, pods: latest, missing: latest[0] ? undefined : `Job ${name} has not ended` };
  const failure =
    `Job ${name} has failed: ${failed.message}. It runs again with the next change of the release. ` +
    `To go on without it, run \`npx croft kubectl -- -n ${namespace} delete job ${name}\`.`;
  return { owned, pods: latest, failure };
}

/**
 * The pod of a Job is not done while it runs, and the Job's earlier pods stand for its restarts.
 */
function asAttempt(pod: Pod, earlier: number): Pod {
  const unfinished = (container: ContainerStatus): ContainerStatus => ({
    ...container,
    ready: container.ready && container.state.running === undefined,
    restartCount:
      (container.restartCount ?? 0) + (container.state.terminated?.exitCode === 0 ? 0 : earlier),
  });
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  return {
    ...pod,
    status: {
      ...pod.status,
      conditions: conditions.filter(({ type }) => type !== "Ready"),
      initContainerStatuses: initContainerStatuses.map(unfinished),
      containerStatuses: containerStatuses.map(unfinished),
    },
  };
}

function ofPod({ metadata, status }: Workload, { pods }: Surroundings): Share {
  const owned = pods.filter((pod) => pod.metadata.uid === metadata.uid);
  if (status.phase === "Succeeded") return { owned };
  const failure = `Pod ${metadata.name} has failed, and has no controller that would replace it.`;
  return { owned, pods: owned, ...(status.phase === "Failed" && { failure }) };
}

function ofLoadBalancer({ metadata, status }: Workload): Share {
  return status.loadBalancer?.ingress ? {} : { missing: `Service ${metadata.name} has no address` };
}

interface AwaitedKind {
  readonly group: string;
  readonly shareOf: (workload: Workload, surroundings: Surroundings) => Share;
}

/** What a release waits for, by kind. */
export const awaitedKinds: Readonly<Record<string, AwaitedKind>> = {
  Deployment: { group: "apis/apps", shareOf: ofDeployment },
  StatefulSet: { group: "apis/apps", shareOf: ofStatefulSet },
  DaemonSet: { group: "apis/apps", shareOf: ofDaemonSet },
  Job: { group: "apis/batch", shareOf: ofJob },
  Pod: { group: "api", shareOf: ofPod },
  Service: { group: "api", shareOf: ofLoadBalancer },
};
