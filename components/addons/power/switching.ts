import type * as pulumi from "@pulumi/pulumi";
import { names } from "#devices/passwords";
import type { Host, Site } from "#inventory/site";
import { peersOf } from "../../site/health/downtime";
import type { Switching } from "../../host/kinds/machine/resource";
import { acceptedLosses } from "../../kubernetes/live/pods/unkept";
import type { Secrets } from "../../common/secrets";

/**
 * The input `switching` of a host's Machine. It lists other hosts only while this one is declared
 * stopped.
 */
export function switchingOf(site: Site, host: Host, secrets: Secrets): pulumi.Input<Switching> {
  const { power: outlet, state } = host;
  const password =
    outlet !== undefined && (outlet.kind === "ipmi" || outlet.kind === "digital-loggers")
      ? secrets.get(names[outlet.kind].secret)
      : undefined;
  const plain = {
    ...(outlet && { outlet }),
    ...(state === "stopped" && { ...peersOf(site, [host]), acceptedLosses: acceptedLosses(site) }),
  };
  return password?.apply((secret) => ({ ...plain, password: secret })) ?? plain;
}
