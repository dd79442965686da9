import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import { settled } from "../../live/settled";

export interface CephHostInputs {
  readonly access: HostAccess;
  /** All storage hosts; those with the administrator's key can be queried. */
  readonly members: readonly HostAccess[];
  /** Identity of the cluster. */
  readonly fsid: string;
  /** The mesh address, at which the orchestrator and the daemons reach the host. */
  readonly address: string;
  /**
   * Sorted. `_admin` hosts get the administrator's key; `_no_autotune_memory` keeps Ceph from
   * setting the memory target.
   */
  readonly labels: readonly string[];
  /** Memory target of each OSD on the host. */
  readonly osdMemoryTargetBytes: number;
  /**
   * Declared false; true after `ceph orch host maintenance enter`: its daemons are stopped, and the
   * orchestrator ignores it.
   */
  readonly maintenance: boolean;
  /**
   * Declared "in place"; on a host labelled `_admin`, a read reports which of the files are
   * missing, wrong or open to others.
   */
  readonly adminFiles: string;
  /**
   * Declared "enabled"; a read names units of Ceph that will not start at the next boot, and
   * missing files that a daemon needs to start. Not checked on a host in maintenance.
   */
  readonly units: string;
}

/**
 * One host as Ceph's orchestrator knows it. Delete moves its daemons elsewhere, removes the host
 * from the cluster, and deletes what is left there. Its OSDs are resources of their own, and leave
 * before it; those of an offline host leave with it.
 */
export class CephHost extends kindResource<CephHostInputs, keyof typeof settled.host>(
  "croft:storage:CephHost",
  settled.host,
) {}
