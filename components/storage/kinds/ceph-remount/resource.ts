import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface CephRemountInputs {
  readonly filesystem: string;
  readonly mountPoint: string;
  /** The hosts that mount it, in the order in which they are remounted. */
  readonly hosts: readonly HostAccess[];
  /** Names of those that are Kubernetes nodes. */
  readonly nodes: readonly string[];
  readonly controlPlanes: readonly HostAccess[];
  /** Declared empty. A read names the hosts whose running ceph-fuse has its object cache. */
  readonly withObjectCache: readonly string[];
  /**
   * Declared empty. A read names the hosts whose ceph-fuse was started to keep the page cache when
   * a file is opened.
   */
  readonly withPageCache: readonly string[];
}

/**
 * Restarts each ceph-fuse that was started with an unsafe cache, one host at a time, with that host
 * drained. CephMount writes the unit, but leaves a running mount alone because pods use it. Delete
 * does nothing.
 */
export class CephRemount extends kindResource<
  CephRemountInputs,
  "withObjectCache" | "withPageCache"
>("croft:storage:CephRemount", { withObjectCache: [], withPageCache: [] }) {}
