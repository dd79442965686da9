import type * as pulumi from "@pulumi/pulumi";
import { type NodeInputs, settled } from "../../live/inputs";
import { kindResource } from "#provider/resource";

export type WorkerInputs = NodeInputs;

/**
 * A node that runs pods and is not a control plane. Create joins the host through any healthy
 * control plane, with a token that is deleted afterwards. Delete drains the node, removes it from
 * the cluster and clears the host; if the host is dead, the node object is still deleted.
 */
export class Worker extends kindResource<WorkerInputs, keyof typeof settled>(
  "croft:kubernetes:Worker",
  settled,
  ["certificatesEnd"],
) {
  /** Day on which its kubelet's certificate expires, "2027-11-21". */
  declare readonly certificatesEnd: pulumi.Output<string>;
}
