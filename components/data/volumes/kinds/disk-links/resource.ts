import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface DiskLinksInputs {
  /** "HOST:DISK" of each local volume with a `disk`, by "NAMESPACE/NAME". */
  readonly locations: Readonly<Record<string, string>>;
  readonly workers: readonly HostAccess[];
}

/**
 * The symbolic links through which pods and backups find the local volumes on other disks. Without
 * its disk, a link leads nowhere, and the pod waits. Delete keeps them, so that `status` still
 * lists the data.
 */
export class DiskLinks extends kindResource<DiskLinksInputs>("croft:volumes:DiskLinks") {}
