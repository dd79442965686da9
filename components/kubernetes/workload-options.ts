import type * as pulumi from "@pulumi/pulumi";

/**
 * For a workload of Pulumi's plugin, whose status goes on changing after a run has saved it. The
 * next preview with `--diff` would print all of it, and the metadata for their new
 * `resourceVersion`. It prints no difference within a secret output, whereas `hideDiffs` would add
 * its own lines to every preview.
 */
export const withoutStatus: pulumi.CustomResourceOptions = {
  additionalSecretOutputs: ["metadata", "status"],
};
