import type { Finding } from "../fault";
import { isMapping } from "../is-mapping";
import { overlaid } from "../overlay";
import type { Source } from "../source";
import { command } from "../suggest";
import { TwinEditor } from "./editor";
import { isolate } from "./endpoints";
import type { Unavailable } from "./substitutes";

/**
 * Merges the overlay of a twin, which the lab marks with `twinNetwork`. Outside endpoints are
 * removed here, and not when the lab writes the overlay, since the inventory may have been edited
 * since.
 * @returns undefined for any other overlay
 */
export function overlaidAsTwin(
  inventory: Source,
  overlay: Source,
): { source: Source; findings: Finding[] } | undefined {
  const { twinNetwork, twinLacks, ...rest } = isMapping(overlay.value) ? overlay.value : {};
  if (typeof twinNetwork !== "string") return undefined;
  const hosts = Object.keys(rest["hosts"] ?? {});
  const { value, changes } = isolate(
    inventory.value,
    twinNetwork,
    hosts,
    twinLacks as Unavailable | undefined,
  );
  const real = new TwinEditor(inventory.value, twinNetwork);
  const missing = real
    .keys("hosts")
    .filter((name) => !hosts.includes(name) && real.text("hosts", name, "state") !== "offline")
    .filter((name) => !real.isInTwin(real.text("hosts", name, "address")))
    .map((name) => ({
      path: ["hosts", name],
      reason: `is not in the twin yet; create it with \`${command("lab", "hosts --stack STACK")}\``,
    }));
  // That a twin has other machines needs no warning in every preview.
  const warnings = changes.filter(({ path }) => path[0] !== "hosts" && path[0] !== "maas");
  return {
    source: overlaid({ ...inventory, value }, { ...overlay, value: rest }),
    findings: [...missing, ...warnings],
  };
}
