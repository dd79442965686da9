import type * as pulumi from "@pulumi/pulumi";

/**
 * The secrets of a stack, by the names that `npx croft secret set` takes: "backupPassphrase",
 * "wiki.token", "lego:CF_DNS_API_TOKEN". A `Map` will do.
 */
export interface Secrets {
  /** Undefined if it is not set. */
  get(name: string): pulumi.Output<string> | undefined;
  keys(): Iterable<string>;
}

/** Where a lost secret is to be found. @param stack its name, or "STACK" */
export const stackFileAdvice = (stack: string) =>
  `Get Pulumi.${stack}.yaml back from Git, or from the backups with \`npx croft restore state\`.`;

/** For a missing secret that data will depend on. */
export const lastingSecretAdvice = (name: string) =>
  `if the site has run before, the secret is lost. ${stackFileAdvice("STACK")} For a new site, run ` +
  `\`pulumi config set --secret croft:${name}\` with the output of \`openssl rand -hex 16\``;
