import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import { settled } from "../../live/settled";

export interface CephClusterInputs {
  /** The site's name. */
  readonly name: string;
  /** All storage hosts; the first one bootstraps the cluster. */
  readonly members: readonly HostAccess[];
  /** Identity of the cluster, a UUID that never changes. */
  readonly fsid: string;
  /** "18.2.7" */
  readonly version: string;
  /**
   * The tag that each member's CephImage has given to the locked image:
   * "quay.io/ceph/ceph:v18.2.7". A read returns what cephadm would deploy daemons from.
   */
  readonly image: string;
  /** Host name to the address that its monitor binds to: the mesh address. */
  readonly monitorAddresses: Readonly<Record<string, string>>;
  /**
   * Options in the cluster's own configuration database: "global/osd_pool_default_size" to "3". A
   * read adds where else one of these options is set: a value for fewer daemons overrides it there.
   */
  readonly config: Readonly<Record<string, string>>;
  /**
   * Declared for stopped hosts, so that Ceph does not rebalance their data: "noout node3". A read
   * lists every maintenance flag that is set, like "noout" for the whole cluster.
   */
  readonly flags: readonly string[];
  /**
   * Declared "monitors and managers"; a read may return "monitors without a manager", or "nobody".
   */
  readonly serving: string;
  /** Declared "cephadm"; a read adds what keeps it from working: "cephadm, paused". */
  readonly orchestrator: string;
  /**
   * The managers' own pool. Declared "with the default copies"; a read may return "1 copies, at
   * least 1".
   */
  readonly managerPool: string;
  /** The orchestrator's own SSH key, OpenSSH format. A secret. */
  readonly sshPrivateKey: string;
  /** "ssh-ed25519 AAAA..." */
  readonly sshPublicKey: string;
  /** Host name to its disks, /dev/disk/by-id/ paths, which delete empties. */
  readonly disks: Readonly<Record<string, readonly string[]>>;
  /** True: the inventory allows delete to destroy all data. */
  readonly erase: boolean;
}

/**
 * Creates a Ceph cluster, once, through cephadm: one monitor and one manager on the first host.
 * Refused if another cluster runs on one of the hosts. Members join as CephHost and CephService.
 * Delete removes every daemon and empties the cluster's disks, and is refused unless `erase` is
 * set.
 */
export class CephCluster extends kindResource<CephClusterInputs, keyof typeof settled.cluster>(
  "croft:storage:CephCluster",
  settled.cluster,
) {}
