import type { DraftHost } from "../draft";
import { parseAddress, specialRangeOf } from "../network";

/** Why hosts would not find the intended machine at an address or name; undefined if they would. */
export function nowhereReason(place: string, hosts: readonly DraftHost[]): string | undefined {
  const namesake = hosts.find(({ name }) => name === place.toLowerCase());
  if (namesake !== undefined && !place.includes("."))
    return `${place} is the mesh address of hosts.${namesake.name} in every /etc/hosts; write the local address, or a name with a domain`;
  // Loopback addresses are allowed: one machine may simulate several hosts.
  if (parseAddress(place)?.range() === "loopback") return undefined;
  const range = specialRangeOf(place);
  return range && `${place} is in ${range}; write its address on the local network`;
}
