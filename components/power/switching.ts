import type * as pulumi from "@pulumi/pulumi";
import { type Host, isNode, type Role, type Site, withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import type { Switching } from "../host/kinds/machine/resource";
import { planStorage } from "../storage/plan";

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
  const all = (role: Role) => withRole(site, role).map(accessOf);
  const stops = state === "stopped";
  const password =
    outlet !== undefined && (outlet.kind === "ipmi" || outlet.kind === "digital-loggers")
      ? passwords[outlet.kind]
      : undefined;
  const plain = {
    ...(outlet && { outlet }),
    ...(stops && isNode(host) && { controlPlanes: all("control-plane") }),
    ...(stops &&
      planStorage(site)?.hosts.some(({ name }) => name === host.name) && {
        storage: all("storage").filter((other) => other.host !== host.name),
      }),
  };
  return password?.apply((secret) => ({ ...plain, password: secret })) ?? plain;
}
