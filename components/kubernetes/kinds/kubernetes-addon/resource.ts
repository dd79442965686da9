import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface AddonInputs {
  readonly cluster: string;
  /** Unique in its cluster: "flannel". */
  readonly addon: string;
  /** Control planes; any healthy one applies the objects. */
  readonly members: readonly HostAccess[];
  /**
   * YAML of each object by "Kind name" or "Kind namespace/name", applied in the order of `order`.
   * It may have `NodePeers`.
   */
  readonly objects: Readonly<Record<string, string>>;
  /** Keys of `objects`. */
  readonly order: readonly string[];
  /** Declared "compared"; if the comparison failed, a read returns the reason. */
  readonly comparison: string;
}

/**
 * Objects that a cluster needs before anything else can run on it, applied server-side through a
 * control plane. Read has the API compare them with the live ones, and reports pods that are older
 * than their service account, which an update restarts. Delete removes the objects in reverse
 * order. A namespace that is not among them is created if it is missing, and never deleted.
 */
export class Addon extends kindResource<AddonInputs, "comparison">("croft:kubernetes:Addon", {
  comparison: "compared",
}) {}
