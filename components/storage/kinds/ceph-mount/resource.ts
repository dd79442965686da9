import type * as pulumi from "@pulumi/pulumi";
import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import type { FenceAccess } from "../../fencing/change";
import { settled } from "../../live/settled";

export interface CephMountInputs {
  readonly access: HostAccess;
  readonly fsid: string;
  readonly filesystem: string;
  /** Client name without "client.". */
  readonly client: string;
  /** The client's key. A secret. */
  readonly key: string;
  /** Addresses of all monitors, sorted. */
  readonly monitors: readonly string[];
  readonly mountPoint: string;
  /** True: mounted, answering, and writable. */
  readonly mounted: boolean;
  /**
   * "on this mount"; a read names pods that still hold a former one, whose containers an update
   * restarts.
   */
  readonly pods: string;
  /** True: mounted at every boot. */
  readonly enabled: boolean;
  /**
   * "as declared": the unit, keyring and configuration on the host match these inputs, and the
   * mount point is immutable.
   */
  readonly files: string;
  /** "as declared": the watchdog's files match, and it is enabled and running. */
  readonly watchdog: string;
  /**
   * "none"; a read has the stage of the node's fence. An update stops the old containers, and then
   * lifts it.
   */
  readonly fence: string;
  /** @default absent: nobody can fence this host */
  readonly fencing?: FenceAccess;
  /** The key with which this host fences others. A secret. @default absent: it does not */
  readonly fencingKey?: string;
}

/**
 * CephFS mounted on one host by its own systemd unit. A host that has an OSD or no kernel driver
 * uses ceph-fuse, which is restarted if it fails; others use the kernel driver. A change of driver
 * takes effect at the next boot. A watchdog repairs dead mounts. Delete unmounts it and removes the
 * units.
 */
export class CephMount extends kindResource<CephMountInputs, keyof typeof settled.mount>(
  "croft:storage:CephMount",
  settled.mount,
  ["driver"],
) {
  /** "kernel" or "fuse" */
  declare readonly driver: pulumi.Output<string>;
}
