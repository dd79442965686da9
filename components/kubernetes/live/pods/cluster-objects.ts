import type { Script } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { rows } from "#provider/text";
import { nodeConstants } from "../shell";
import { isReady, isUnready, type Pod } from "./pod";

const text = shellScripts(__dirname, "cluster-objects.sh", nodeConstants)("list_cluster_objects");

/**
 * The script that lists a cluster's nodes, pods and claims on a control plane, as the fact
 * `objects`.
 */
export const listClusterObjects = (timeoutSeconds: number): Script => ({
  text,
  vars: { seconds: String(timeoutSeconds) },
});

/** A node, pod or claim. A field that its kind does not have is empty. */
export interface ClusterObject extends Pod {
  readonly kind: string;
  readonly namespace: string;
  /** The node of a pod. */
  readonly node: string;
  readonly cordoned: boolean;
  /** The kind of a pod's owner, such as "ReplicaSet". */
  readonly owner: string;
  /** The part of a pod's name that its successors share. */
  readonly namePrefix: string;
  readonly status: NonNullable<Pod["status"]>;
}

export function parseClusterObjects(fact: string): ClusterObject[] {
  return rows(fact).map((row) => {
    const [
      kind = "",
      namespace = "",
      name = "",
      created = "",
      deleted,
      node = "",
      cordoned,
      owner = "",
      namePrefix = "",
      ...status
    ] = row.split("|");
    return {
      kind,
      namespace,
      metadata: {
        name,
        creationTimestamp: created,
        ...(deleted && { deletionTimestamp: deleted }),
      },
      node,
      cordoned: cordoned === "true",
      owner,
      namePrefix,
      status: JSON.parse(status.join("|") || "{}") as ClusterObject["status"],
    };
  });
}

/**
 * The pods that should be ready and are not. Those of a node that is not ready are left out, since
 * the node is the problem.
 */
export function unreadyAmong(objects: readonly ClusterObject[]): ClusterObject[] {
  const lost = objects
    .filter((object) => object.kind === "Node" && !isReady(object))
    .map(({ metadata }) => metadata.name);
  return objects.filter(
    (object) => object.kind === "Pod" && isUnready(object) && !lost.includes(object.node),
  );
}
