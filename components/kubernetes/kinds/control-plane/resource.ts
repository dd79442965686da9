import type * as pulumi from "@pulumi/pulumi";
import type { Authorities } from "../../live/node/files";
import { type NodeInputs, settledControlPlane } from "../../live/inputs";
import { kindResource } from "#provider/resource";

export interface ControlPlaneInputs extends NodeInputs {
  /** kubeadm's configuration, from which the certificate and the static pods are generated. */
  readonly configuration: string;
  /**
   * Certificate authorities and service account keys, by path below /etc/kubernetes/pki; secret.
   */
  readonly authorities: Authorities;
  /** Declared "as made"; a read names the static pod manifests that were edited or are missing. */
  readonly manifests: string;
}

/**
 * A control plane: API server, controllers and an etcd member. Create joins the host through any
 * healthy control plane; the host that initialised the cluster is a member already. Create finishes
 * when the etcd member votes and the API server is ready. Delete drains the node, removes its
 * member from etcd (refused if the quorum would be lost) and clears the host; if the host is dead,
 * the others do this without it.
 */
export class ControlPlane extends kindResource<
  ControlPlaneInputs,
  keyof typeof settledControlPlane
>("croft:kubernetes:ControlPlane", settledControlPlane, ["certificatesEnd"]) {
  /** Day on which the first of its certificates expires, "2027-11-21". */
  declare readonly certificatesEnd: pulumi.Output<string>;
}
