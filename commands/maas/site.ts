import { maasSection } from "../../components/addons/maas";
import { layers } from "../../components/layers";
import type { MaasSite } from "../../devices/maas/remarks";
import { InventoryError } from "../../inventory/inventory-error";
import { examine, noIncludes, type Texts } from "../../inventory/read";
import type { Source } from "../../inventory/source";

/**
 * The site of an inventory that may still lack roles and host keys, since MaaS is about to give them.
 * @throws InventoryError with what is wrong in its section `maas`; Error if it has none
 */
export function maasSiteOf(texts: Texts): MaasSite {
  const { source, draft, faults } = examine(layers, texts);
  const own = faults.filter(({ path }) => /^(site|maas)\b/.test(path));
  if (own.length > 0) throw new InventoryError(own);
  const facts = maasSection.facts(sectionOf(source));
  if (facts === undefined) throw new Error(missingSectionReason(texts));
  return { name: draft.inventory.site ?? "", maas: facts, hosts: draft.hosts };
}

function sectionOf({ value }: Source): Parameters<typeof maasSection.facts>[0] {
  return (value as { maas?: Parameters<typeof maasSection.facts>[0] }).maas;
}

/** An overlay that moves hosts removes `maas`, so that a twin cannot release the real machines that it copies. */
function missingSectionReason({ inventory, readIncluded = noIncludes }: Texts): string {
  return sectionOf(examine(layers, { inventory, readIncluded }).source) === undefined
    ? `${inventory.file} has no section \`maas\`; add it with the \`url\` of MaaS`
    : "CROFT_OVERLAY names other hosts than those that MaaS installs; unset it, or use another shell than the lab's";
}
