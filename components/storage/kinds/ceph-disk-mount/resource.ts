import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface CephDiskMountInputs {
  readonly access: HostAccess;
  readonly members: readonly HostAccess[];
  /** All other hosts of the site, any of which may have had the disk. */
  readonly others: readonly HostAccess[];
  readonly disk: string;
  /** Client name without "client.". Each host has its own. */
  readonly client: string;
  /** The client's key. A secret. */
  readonly key: string;
  /** Addresses of all monitors. */
  readonly monitors: readonly string[];
  readonly mountPoint: string;
  /** Of the filesystem. */
  readonly sizeGiB: number;
  /** True: mounted by its unit, and writable. */
  readonly mounted: boolean;
  /** True: mounted at every boot. */
  readonly enabled: boolean;
  /** "as declared": the unit, its script and its settings match these inputs. */
  readonly files: string;
  /**
   * Declared empty; a read names hosts that were offline when they lost the disk, and still have
   * its unit.
   */
  readonly formerHosts: readonly string[];
}

/**
 * A virtual disk, mapped and mounted on one host. A move is an update: as a resource of its own,
 * the former host's mount would be deleted last, and keep the lock until then. Delete kills the
 * processes that use it, and unmounts it.
 */
export class CephDiskMount extends kindResource<
  CephDiskMountInputs,
  "mounted" | "enabled" | "files" | "formerHosts"
>("croft:storage:CephDiskMount", {
  mounted: true,
  enabled: true,
  files: "as declared",
  formerHosts: [],
}) {}
