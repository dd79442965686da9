import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { shown } from "#inventory/one-line";
import { didYouMean } from "#inventory/suggest";

/** An entry that matches nothing would make people believe that it allows something. */
export function maasFindings({ inventory, hosts, isRefused }: Draft): Finding[] {
  const known = [...hosts.map(({ name }) => name), ...(inventory.site ? [inventory.site] : [])];
  return (inventory.maas?.erase ?? []).flatMap((entry, index) => {
    if (entry === undefined || known.includes(entry) || inventory.site === undefined) return [];
    if (isRefused(["hosts"]) || isRefused(["hosts", entry])) return [];
    const reason = `${shown(entry)} is neither a host nor this site; ${didYouMean(entry, known)}`;
    return [{ path: ["maas", "erase", index], reason }];
  });
}
