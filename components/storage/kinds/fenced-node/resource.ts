import { kindResource } from "#provider/resource";
import type { FenceAccess } from "../../fencing/change";

export interface FencedNodeInputs {
  readonly node: string;
  readonly filesystem: string;
  readonly fencing: FenceAccess;
}

/**
 * The fence of a node that is declared offline: Ceph blocks its mounts, and then a taint lets its
 * pods start elsewhere.
 *
 * Delete keeps the fence, since a host that has left the inventory may still be running. The
 * CephMount of the next host at that address lifts it.
 */
export class FencedNode extends kindResource<FencedNodeInputs>("croft:storage:FencedNode") {}
