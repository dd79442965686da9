import type * as pulumi from "@pulumi/pulumi";
import { kindResource } from "#provider/resource";

export interface ConstrainedRootInputs {
  /** A self-signed CA certificate, PEM, whose subject, key and validity the root has too. */
  readonly template: string;
  /** Its private key, ECDSA on P-256, PEM; secret. */
  readonly key: string;
  /** Empty for a CA whose template is its root, for which nothing is issued. */
  readonly domain: string;
}

/**
 * A root certificate with name constraints, which `@pulumi/tls` cannot write. It is issued once,
 * and exists only in the state.
 */
export class ConstrainedRoot extends kindResource<ConstrainedRootInputs, never>(
  "croft:web:ConstrainedRoot",
  {},
  ["certificate"],
) {
  /** PEM. */
  declare readonly certificate: pulumi.Output<string>;
}
