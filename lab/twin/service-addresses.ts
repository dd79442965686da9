import { stemOf } from "../../inventory/address-range";
import { inventoryData } from "../../inventory/parse";

interface Shape {
  readonly kubernetes?: { readonly serviceAddresses?: unknown } | null;
  readonly releases?: Readonly<Record<string, { readonly address?: unknown } | null>> | null;
}

/** What an overlay says about the addresses of Services. */
export interface TwinServices {
  readonly kubernetes?: { readonly serviceAddresses: readonly string[] };
  readonly releases?: Readonly<Record<string, { readonly address: string }>>;
}

/**
 * An inventory's Service addresses, moved into the twin's network with their last octets. Empty if
 * they are already in it.
 * @param beside an address in that network
 */
export function twinServices(inventory: string, beside: string | undefined): TwinServices {
  const { kubernetes, releases } = (inventoryData(inventory) ?? {}) as Shape;
  const ranges = kubernetes?.serviceAddresses;
  const moved = (text: unknown) => String(text).replace(/(\d+\.){3}/g, `${stemOf(beside)}.`);
  if (!Array.isArray(ranges) || ranges.every((range) => moved(range) === range)) return {};
  const named = Object.entries(releases ?? {}).flatMap(([name, release]) =>
    release?.address === undefined ? [] : [[name, { address: moved(release.address) }] as const],
  );
  return {
    kubernetes: { serviceAddresses: ranges.map(moved) },
    ...(named.length > 0 && { releases: Object.fromEntries(named) }),
  };
}
