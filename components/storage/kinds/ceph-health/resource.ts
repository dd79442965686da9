import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface CephHealthInputs {
  readonly members: readonly HostAccess[];
  /** What waits behind the gate, unique on its site: "storage". */
  readonly gate: string;
  /** "HEALTH_OK" */
  readonly status: string;
}

/**
 * A gate that opens when Ceph can be used: all data has at least its minimum of copies, every
 * filesystem is served, and nothing is reported as an error. Warnings are shown and hold up
 * nothing, since some last for a day, such as one slow operation on a USB disk. Only HEALTH_ERR
 * counts as a difference. Full disks end the run at once.
 */
export class CephHealth extends kindResource<CephHealthInputs, "status">(
  "croft:storage:CephHealth",
  { status: "HEALTH_OK" },
) {}
