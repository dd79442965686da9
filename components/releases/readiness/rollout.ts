import type { KubernetesApi } from "../../kubernetes/live/api/api";
import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import { isReady, type Pod, shouldRun } from "../../kubernetes/live/pods/pod";
import { at, isCustomResource } from "../charts/objects";
import { type Released, releasedObjects } from "../live/manifest";
import { awaitedKinds, type Share, type Workload } from "./workloads";

/** The state of a release's workloads. */
export interface Rollout {
  /** The pods that are meant to run, and have the newest template. */
  readonly pods: readonly Pod[];
  /** Why pods are missing: "the old pod of db is stopping". */
  readonly missing: readonly string[];
  /** A sentence for each workload that Kubernetes has given up. */
  readonly failures: readonly string[];
  /** The broken pods of a former template, which their StatefulSet would wait for without end. */
  readonly blocking: readonly Pod[];
  /** The other pods of its namespaces, such as the database that an operator makes for it. */
  readonly neighbours: readonly Pod[];
  /** Whether a pod is being deleted, and still has its share of a node. */
  readonly isStopping: boolean;
}

export const isComplete = ({ pods, missing, failures }: Rollout) =>
  missing.length + failures.length === 0 && pods.every(isReady);

/** The objects of a revision that take time to work, each with its namespace. */
export function awaitedObjects({ manifest, name, namespace }: StoredRelease): Released[] {
  const needsAddress = (service: Released) =>
    at(service, "spec.type") === "LoadBalancer" && !at(service, "spec.externalIPs.0");
  return releasedObjects(manifest, name, namespace)
    .filter((object) => Object.hasOwn(awaitedKinds, object.kind) && !isCustomResource(object))
    .filter((object) => object.kind !== "Service" || needsAddress(object))
    .map((object) => ({
      ...object,
      metadata: { ...object.metadata, namespace: object.metadata.namespace || namespace },
    }));
}

/** @param objects from `awaitedObjects` */
export async function readRollout(
  api: KubernetesApi,
  objects: readonly Released[],
): Promise<Rollout> {
  const namespaces = [...new Set(objects.map(({ metadata }) => metadata.namespace!))];
  const found = await Promise.all(
    namespaces.map((namespace) =>
      readNamespace(
        api,
        namespace,
        objects.filter(({ metadata }) => metadata.namespace === namespace),
      ),
    ),
  );
  const shares = found.flatMap(({ shares }) => shares);
  const owned = shares.flatMap(({ owned = [] }) => owned);
  return {
    pods: shares.flatMap(({ pods = [] }) => pods),
    missing: shares.flatMap(({ missing }) => missing ?? []),
    failures: shares.flatMap(({ failure }) => failure ?? []),
    blocking: shares.flatMap(({ blocking = [] }) => blocking),
    neighbours: found
      .flatMap(({ pods }) => pods)
      .filter((pod) => shouldRun(pod) && !owned.includes(pod)),
    isStopping: owned.some(({ metadata }) => metadata.deletionTimestamp !== undefined),
  };
}

async function readNamespace(api: KubernetesApi, namespace: string, objects: readonly Released[]) {
  const list = <Item>(group: string, kind: string) =>
    api.list<Item>(`/${group}/v1/namespaces/${namespace}/${kind.toLowerCase()}s`);
  const kinds = [...new Set(objects.map(({ kind }) => kind))];
  // First, so that the pods are at least as new as what their controllers have observed.
  const lists = await Promise.all(
    kinds.map((kind) => list<Workload>(awaitedKinds[kind]!.group, kind)),
  );
  const [pods, replicaSets] = await Promise.all([
    list<Pod>("api", "Pod"),
    kinds.includes("Deployment") ? list<Workload>("apis/apps", "ReplicaSet") : [],
  ]);
  const shares = objects.map(({ kind, metadata: { name } }): Share => {
    const live = lists[kinds.indexOf(kind)]!.find(({ metadata }) => metadata.name === name);
    if (live) return awaitedKinds[kind]!.shareOf(live, { pods, replicaSets, now: new Date() });
    // These may go once they are done.
    return kind === "Job" || kind === "Pod" ? {} : { missing: `${kind} ${name} does not exist` };
  });
  return { pods, shares };
}

/** Reads a rollout, and deletes the pods that block it. */
export async function advanceRollout(
  api: KubernetesApi,
  objects: readonly Released[],
): Promise<Rollout> {
  const rollout = await readRollout(api, objects);
  for (const { metadata } of rollout.blocking) {
    const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
    await api.delete(path);
  }
  return rollout;
}
