import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface SwapInputs {
  readonly access: HostAccess;
  /** Swap areas in use, as /proc/swaps names them. Always declared empty. */
  readonly areas: readonly string[];
  /** Units that would bring swap back, at boot or later. Always declared empty. */
  readonly units: readonly string[];
}

/** A host without swap, now and after the next boot. Delete lets it come back at the next boot. */
export class NoSwap extends kindResource<SwapInputs, "areas" | "units">("croft:host:NoSwap", {
  areas: [],
  units: [],
}) {}
