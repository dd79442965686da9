import type { LayerValidation } from "../../inventory/validate/contract";
import type { Draft } from "../../inventory/draft";
import type { Finding } from "../../inventory/fault";
import { shown } from "../../inventory/one-line";
import { didYouMean } from "../../inventory/suggest";

/** An entry that matches nothing would make people believe that it allows something. */
function maasFindings({ inventory, hosts, isRefused }: Draft): Finding[] {
  const known = [...hosts.map(({ name }) => name), ...(inventory.site ? [inventory.site] : [])];
  return (inventory.maas?.erase ?? []).flatMap((word, index) => {
    if (word === undefined || known.includes(word) || inventory.site === undefined) return [];
    if (isRefused(["hosts"]) || isRefused(["hosts", word])) return [];
    const reason = `${shown(word)} is neither a host nor this site; ${didYouMean(word, known)}`;
    return [{ path: ["maas", "erase", index], reason }];
  });
}

export const maasValidation: LayerValidation = { findings: maasFindings };
