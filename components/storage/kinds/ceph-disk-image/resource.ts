import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface CephDiskImageInputs {
  readonly members: readonly HostAccess[];
  /** Name of the image and of its namespace. */
  readonly disk: string;
  readonly sizeGiB: number;
  /** True: it has the `exclusive-lock` feature, which lets one host lock out the others. */
  readonly lockable: boolean;
  /** The host that mounts it. */
  readonly host: string;
  /** True: that host is declared offline or stopped. */
  readonly hostAway: boolean;
  /** True: the inventory allows delete to destroy the data. */
  readonly erase: boolean;
}

/**
 * The data of a virtual disk: an RBD image, which never shrinks. Delete destroys it and is refused
 * unless `erase` is set.
 */
export class CephDiskImage extends kindResource<CephDiskImageInputs, "lockable">(
  "croft:storage:CephDiskImage",
  { lockable: true },
) {}
