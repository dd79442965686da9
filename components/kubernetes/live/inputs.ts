import type { HostAccess } from "#provider/access";
import type { OnChange } from "#provider/kind";
import type { AcceptedLoss } from "./pods/unkept";

/** The inputs of every node of a cluster, control plane or worker. */
export interface NodeInputs {
  readonly access: HostAccess;
  /** The node's name: the host's own. */
  readonly node: string;
  /** The cluster's name. */
  readonly cluster: string;
  /** Mesh address of the node. */
  readonly address: string;
  /** "api.lab.internal:6443": where nodes find the API. */
  readonly endpoint: string;
  /** PEM of the cluster's CA certificate; a join trusts no other. */
  readonly authority: string;
  /** The other control planes: the node joins and leaves through one of them. */
  readonly peers: readonly HostAccess[];
  /**
   * "v1.36.2": version of the running kubelet; a read adds a control plane's API server if that has
   * another one.
   */
  readonly version: string;
  /** For the drain of an upgrade. */
  readonly acceptedLosses: readonly AcceptedLoss[];
  /** Text of kubelet.service; a read appends the drop-ins that somebody has added. */
  readonly unit: string;
  /** Memory that the kubelet reserves for the system, for the warning of a full node. */
  readonly reservedMiB: number;
  /** The kubelet's drop-in with the owner's options; "" for none. */
  readonly kubeletConfig: string;
  /**
   * Only root may read the kubelet's unit and configuration.
   * @default absent: everybody may, as kubeadm has it
   */
  readonly strictModes?: true;
  /**
   * Configuration of the pod network (CNI); a read returns the host's own once flannel has come up.
   */
  readonly network: string;
  /** Managed labels; others are left alone. */
  readonly labels: Readonly<Record<string, string>>;
  /** "key=value:Effect" or "key:Effect", sorted; without those that Kubernetes itself sets. */
  readonly taints: readonly string[];
  /** Declared "enabled, active". */
  readonly kubelet: string;
  /**
   * Declared "as made"; a read names the kubelet's files that were edited or are missing, and
   * foreign static pods.
   */
  readonly kubeletFiles: string;
  /**
   * Declared "as made"; a read names kubeconfigs that point to another server or trust another CA.
   */
  readonly kubeconfigs: string;
  /**
   * Declared "root's alone"; a read names the files that others may write, or whose keys they may
   * read.
   */
  readonly permissions: string;
  /** Declared "in the cluster"; otherwise a read describes what is wrong. */
  readonly membership: string;
  /** Declared true; false after a cordon. */
  readonly schedulable: boolean;
  /**
   * Declared "valid"; a read names those that expire within a month, are missing or cannot be used.
   */
  readonly certificates: string;
  /**
   * Declared "in place"; a read names commands on the host that are not of the declared version.
   */
  readonly programs: string;
}

/** What a difference in each of them means. */
export const nodeOnChange = {
  access: "silent",
  node: "replace",
  cluster: "replace",
  address: "silent",
  endpoint: "silent",
  authority: "silent",
  peers: "silent",
  version: "update",
  acceptedLosses: "silent",
  unit: "update",
  reservedMiB: "silent",
  kubeletConfig: "update",
  strictModes: "update",
  network: "update",
  labels: "update",
  taints: "update",
  kubelet: "update",
  kubeletFiles: "update",
  kubeconfigs: "update",
  permissions: "update",
  membership: "update",
  schedulable: "update",
  certificates: "update",
  programs: "update",
} as const satisfies Readonly<Record<keyof NodeInputs, OnChange>>;

/**
 * What the read of a healthy node returns: the declared values of inputs that the Pulumi program
 * does not choose.
 */
export const settled = {
  kubelet: "enabled, active",
  kubeletFiles: "as made",
  kubeconfigs: "as made",
  permissions: "root's alone",
  membership: "in the cluster",
  schedulable: true,
  certificates: "valid",
  programs: "in place",
} as const;

/** `membership` of a host that is a node of another cluster. */
export const foreignMember = "in a cluster with another authority";

/** The same for a control plane. */
export const settledControlPlane = { ...settled, manifests: "as made" } as const;

/** The same for the cluster itself. */
export const settledCluster = { addons: "in place", etcd: "in order" } as const;

/** The same for the Secrets of a hardened cluster. */
export const allEncrypted = { secrets: "encrypted" } as const;
