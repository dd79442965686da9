import { siteOf } from "./build";
import type { Fault } from "./fault";
import { InventoryError } from "./inventory-error";
import type { Examination } from "./read";
import { inventory as schema } from "./schema/inventory";
import type { Site } from "./site";

export const isMissingHostKey = ({ path, reason }: Fault): boolean =>
  /^hosts\..*\.hostKey$/.test(path) && reason.startsWith("is missing");

/**
 * The site of an inventory that may lack host keys, for commands that contact no host.
 * @throws InventoryError with all other faults
 */
export function siteWithoutHostKeys({ source, draft, faults }: Examination): Site {
  const others = faults.filter((fault) => !isMissingHostKey(fault));
  if (others.length > 0) throw new InventoryError(others);
  const hosts = draft.hosts.map((host) => ({ hostKey: "", ...host }));
  return siteOf(schema.parse(source.value), { ...draft, hosts });
}
