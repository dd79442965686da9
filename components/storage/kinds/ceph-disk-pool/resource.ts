import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import type { KeptPools } from "../../live/kept-pools";

export interface CephDiskPoolInputs extends KeptPools {
  readonly members: readonly HostAccess[];
}

/** The pool of the virtual disks. Delete removes it only if no image is left in it. */
export class CephDiskPool extends kindResource<CephDiskPoolInputs>("croft:storage:CephDiskPool") {}
