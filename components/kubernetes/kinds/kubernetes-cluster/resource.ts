import type { HostAccess } from "#provider/access";
import type { Authorities } from "../../live/node/files";
import { settledCluster } from "../../live/inputs";
import { kindResource } from "#provider/resource";

/** A host the cluster may be initialised on. */
export interface Candidate {
  readonly access: HostAccess;
  /** Text of kubelet.service. */
  readonly unit: string;
  /** kubeadm's configuration with this host as the first one. */
  readonly configuration: string;
  /**
   * The same without the owner's flags, if there are any: `kubeadm init` could not undo a bad one.
   */
  readonly initialConfiguration?: string;
}

export interface ClusterInputs {
  readonly cluster: string;
  /**
   * All control planes, sorted by name. None of them is special: the cluster is initialised on any,
   * once all are reachable.
   */
  readonly candidates: readonly Candidate[];
  /** "v1.36.2": the version that it is initialised with. */
  readonly version: string;
  /** PEM of the certificate authority, which identifies the cluster. */
  readonly authority: string;
  /**
   * Certificate authorities and service account keys, by path below /etc/kubernetes/pki; secret.
   */
  readonly authorities: Authorities;
  readonly podNetwork: string;
  readonly serviceNetwork: string;
  /** CoreDNS's configuration; "" for kubeadm's own, which is then one of the `addons`. */
  readonly corefile: string;
  /** How many nodes get a replica of CoreDNS each. */
  readonly dnsHosts: number;
  /** The keys of the taints that it tolerates besides kubeadm's own. @default absent: none */
  readonly dnsTolerations?: readonly string[] | undefined;
  /**
   * Declared "in place"; a read names those of kubeadm's objects in the cluster that are missing or
   * edited.
   */
  readonly addons: string;
  /**
   * Declared "in order"; a read names members that somebody has added and that never started, or
   * reports that etcd is full.
   */
  readonly etcd: string;
}

/**
 * The cluster itself, initialised once, on any of the control planes. A running cluster is adopted
 * if it has this certificate authority, and refused if it has another. Delete does nothing: a
 * cluster ceases to exist when its last member leaves.
 */
export class Cluster extends kindResource<ClusterInputs, keyof typeof settledCluster>(
  "croft:kubernetes:Cluster",
  settledCluster,
) {}
