import type * as pulumi from "@pulumi/pulumi";
import type { Host, Site } from "../../inventory/site";
import { peersOf } from "../health/downtime";
import type { Switching } from "../host/kinds/machine/resource";

/** One password for all power switches of a kind. */
export type PowerPasswords = Readonly<
  Partial<Record<"digital-loggers" | "ipmi", pulumi.Output<string>>>
>;

/** The input `switching` of a host's Machine. It lists other hosts only while this one is declared stopped. */
export function switchingOf(
  site: Site,
  host: Host,
  passwords: PowerPasswords,
): pulumi.Input<Switching> {
  const { power: outlet, state } = host;
  const password =
    outlet !== undefined && (outlet.kind === "ipmi" || outlet.kind === "digital-loggers")
      ? passwords[outlet.kind]
      : undefined;
  const plain = { ...(outlet && { outlet }), ...(state === "stopped" && peersOf(site, [host])) };
  return password?.apply((secret) => ({ ...plain, password: secret })) ?? plain;
}
