import { isClosedToCeph } from "../../inventory/validate/ports";
import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { stores, tiebreakerOf } from "./monitors";

export function tiebreakerFindings({ inventory, hosts, rolesKnown }: Draft): Finding[] {
  const name = inventory.storage?.tiebreaker;
  if (typeof name !== "string" || !rolesKnown || tiebreakerOf(hosts, inventory.storage)) return [];
  const path = ["storage", "tiebreaker"];
  if (hosts.filter(stores).length !== 2)
    return [{ path, reason: "is only for sites with two storage hosts; remove it" }];
  const host = hosts.find((host) => host.name === name);
  const fault =
    host === undefined
      ? `there is no host ${name}`
      : isClosedToCeph(host)
        ? `Ceph connects by SSH on port 22 only, and ${name} has ${host.port}`
        : `${name} has a monitor already, as a storage host`;
  const other = tiebreakerOf(hosts, {});
  return [
    { path, reason: `${fault}; ${other ? `write \`tiebreaker: ${other.name}\`` : "remove it"}` },
  ];
}
