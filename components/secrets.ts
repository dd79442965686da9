import type * as pulumi from "@pulumi/pulumi";

/**
 * The secrets of a stack, by the names that `npx croft secret set` takes: "backupPassphrase", "wiki.token", "lego:CF_DNS_API_TOKEN".
 * A `Map` will do.
 */
export interface Secrets {
  /** Undefined if it is not set. */
  get(name: string): pulumi.Output<string> | undefined;
  keys(): Iterable<string>;
}
