import type { RuleFacts } from "./crush";

/** One OSD, as the monitors know it now. */
export interface OsdFacts {
  readonly id: number;
  readonly uuid: string;
  readonly up: boolean;
  readonly in: boolean;
  /** 0 to 1: the share of data that it gets, compared with its weight (`ceph osd reweight`). */
  readonly reweight: number;
  /** Its weight in the CRUSH map; by convention the size in TiB. */
  readonly crushWeight: number;
  /** Bytes of its disk. */
  readonly size: number;
  /** The host above it in the CRUSH map. */
  readonly host: string;
  /** The host that its daemon runs on, or ran on last. */
  readonly machine: string;
  /** Its location in the CRUSH map: "root=default host=node1". */
  readonly location: string;
}

export interface PoolFacts {
  readonly name: string;
  readonly size: number;
  readonly minSize: number;
  /** What no two of its copies may share: "host". */
  readonly failureDomain: string;
  /** Its limits: "1024 bytes, 10 objects"; "" without any. */
  readonly quota: string;
  /**
   * What it is marked for, `{ cephfs: { data: "home" } }`: Ceph lets a filesystem's clients use
   * only pools marked for it.
   */
  readonly uses: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Whether Ceph adapts the number of its placement groups to its data: "on", "warn" or "off". */
  readonly autoscaling: string;
  /** "hashpspool", "noscrub" */
  readonly flags: readonly string[];
}

export interface FilesystemFacts {
  readonly name: string;
  readonly metadataPool: string;
  readonly dataPools: readonly string[];
  /** True if an MDS daemon serves it. */
  readonly active: boolean;
  /** Number of daemons that share it, and whether new ones may begin to serve it. */
  readonly ranks: number;
  readonly joinable: boolean;
}

export interface OrchestratedHost {
  readonly name: string;
  readonly address: string;
  /** Sorted. */
  readonly labels: readonly string[];
  /** True: its daemons are stopped, and the orchestrator leaves it alone. */
  readonly maintenance: boolean;
}

/** The orchestrator, which deploys daemons. */
export interface OrchestratorFacts {
  /** The manager module that receives its commands; "" for none. */
  readonly backend: string;
  /** Whether cephadm's module runs. */
  readonly enabled: boolean;
  readonly paused: boolean;
  /**
   * The user it logs in as on hosts, and whether somebody has given its SSH client a configuration.
   */
  readonly user: string;
  readonly ownConfiguration: boolean;
}

/** A Ceph cluster as its monitors and its orchestrator describe it at one moment. */
export interface ClusterFacts {
  readonly fsid: string;
  readonly health: { readonly status: string; readonly checks: Readonly<Record<string, string>> };
  /** Codes of the checks that are errors, and not muted. */
  readonly errors: readonly string[];
  /** Codes of the checks that somebody has muted. */
  readonly muted: readonly string[];
  /** Number of placement groups (parts of the data) that lack copies or are being moved. */
  readonly unclean: number;
  /**
   * Number of those that serve nothing: they are being created, or have fewer copies than their
   * pool's minimum.
   */
  readonly inactive: number;
  /** Number of running daemons by version; a single one unless an upgrade is under way. */
  readonly versions: Readonly<Record<string, number>>;
  /**
   * The orchestrator's upgrade, if one is under way or paused. It has an error if the orchestrator
   * has paused it.
   */
  readonly upgrade?: { readonly error: string } | undefined;
  /** Names of the monitors in quorum, sorted. */
  readonly quorum: readonly string[];
  /**
   * Names of the monitors that are to never lead, sorted. Elections of the classic strategy ignore
   * them.
   */
  readonly election: { readonly classic: boolean; readonly disallowed: readonly string[] };
  /** Managers, active and standby: "node1.abcdef". */
  readonly managers: readonly string[];
  /** A number for each of them, which is another one after it has started again. */
  readonly managerStarts: readonly number[];
  /** Where the managers expose metrics: "http://127.0.0.1:9283/", or "nowhere". */
  readonly metrics: string;
  /** MDS daemons, active and standby: "home.node1.abcdef". */
  readonly metadataServers: readonly string[];
  /**
   * Gateways to the object storage: "objects.node1.abcdef". One that has died is missed after a
   * minute.
   */
  readonly gateways: readonly string[];
  readonly osds: readonly OsdFacts[];
  /**
   * Flags of the OSD map, including Ceph's own: "noout", "sortbitwise"; and of single hosts, device
   * classes or OSDs: "noout node3". Sorted.
   */
  readonly flags: readonly string[];
  /** How much of a disk may be used before Ceph takes no more data, in percent. */
  readonly fullPercent: number;
  readonly usage: {
    /** Of all OSDs together. */
    readonly usedBytes: number;
    readonly totalBytes: number;
    /** How full each disk is, by the number of its OSD. Empty without a manager. */
    readonly percentByOsd: Readonly<Record<number, number>>;
    /** What each pool holds, without its further copies. */
    readonly bytesByPool: Readonly<Record<string, number>>;
  };
  /** By which pools choose their OSDs. */
  readonly rules: readonly RuleFacts[];
  /** Hosts in the CRUSH map that are under another root than ours, or under none. */
  readonly strayHosts: readonly string[];
  readonly pools: readonly PoolFacts[];
  readonly filesystems: readonly FilesystemFacts[];
  /** "who/option" to value: "global/public_network". */
  readonly config: Readonly<Record<string, string>>;
  /** Text of the ceph.conf with which a host finds this cluster. */
  readonly configuration: string;
  /** Capabilities and SHA-256 of the key, by client name. */
  readonly clients: Readonly<
    Record<string, { readonly caps: Readonly<Record<string, string>>; readonly key: string }>
  >;
  readonly orchestrator: OrchestratorFacts;
  /** False if no manager answers for the orchestrator: hosts and services are then unknown. */
  readonly orchestrated: boolean;
  readonly hosts: readonly OrchestratedHost[];
  /**
   * Daemons that the orchestrator has not reconfigured since the last change of the monitor map:
   * "osd.2".
   */
  readonly outdatedDaemons: readonly string[];
  /** Service name to its specification, as `orch ls --export` has it. */
  readonly services: Readonly<Record<string, unknown>>;
  /** The orchestrator's own SSH key: hash of the private key, text of the public one. */
  readonly identity: string | undefined;
  readonly publicKey: string | undefined;
}
