import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface GivenUpNodeInputs {
  /** The control planes. */
  readonly members: readonly HostAccess[];
  readonly node: string;
}

/**
 * The `out-of-service` taint, which tells Kubernetes that a node is off and not merely unreachable.
 * Without it, a StatefulSet waits for ever for its pod there, since a second one could write to the
 * same volume. Delete removes the taint. A site with Ceph has a FencedNode instead.
 *
 * @see kubernetes.io, "Node Shutdowns", section "Non-graceful node shutdown handling"
 */
export class GivenUpNode extends kindResource<GivenUpNodeInputs>("croft:volumes:GivenUpNode") {}
