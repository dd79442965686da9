import type * as pulumi from "@pulumi/pulumi";
import type { Secrets } from "../../common/secrets";

const prefix = "lego:";

/** The environment variables of `web.dnsProvider`, by name. */
export function dnsVariablesIn(secrets: Secrets): Record<string, pulumi.Output<string>> {
  const names = [...secrets.keys()].filter((name) => name.startsWith(prefix));
  return Object.fromEntries(names.map((name) => [name.slice(prefix.length), secrets.get(name)!]));
}
