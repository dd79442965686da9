import type { Draft } from "#inventory/draft";
import type { Finding } from "#inventory/fault";
import { shown } from "#inventory/one-line";
import { didYouMean } from "#inventory/suggest";
import type { Layer } from "../../layer";
import { maasSection } from "./schema";

/** An entry that matches nothing would make people believe that it allows something. */
function maasFindings({ inventory, hosts, isRefused }: Draft): Finding[] {
  const known = [...hosts.map(({ name }) => name), ...(inventory.site ? [inventory.site] : [])];
  return (inventory.maas?.erase ?? []).flatMap((entry, index) => {
    if (entry === undefined || known.includes(entry) || inventory.site === undefined) return [];
    if (isRefused(["hosts"]) || isRefused(["hosts", entry])) return [];
    const reason = `${shown(entry)} is neither a host nor this site; ${didYouMean(entry, known)}`;
    return [{ path: ["maas", "erase", index], reason }];
  });
}

export const maasLayer: Layer = {
  section: maasSection,
  findings: maasFindings,
  secrets: {
    maasKey: "API key of [MaaS](../guides/maas.md).",
  },
};
