import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import type { ServicePlan } from "../../plan";

export interface EntrancesInputs {
  /** Control planes; any healthy one is used. */
  readonly members: readonly HostAccess[];
  readonly release: string;
  readonly namespace: string;
  /** The Services to create, by name. */
  readonly entrances: Readonly<Record<string, ServicePlan>>;
  /**
   * Digest of the release. A changed one may have other selectors and ports, which are then copied
   * in the same run.
   */
  readonly follows: string;
  /** Declared "open"; a read describes what differs. */
  readonly state: string;
}

/**
 * Services of type LoadBalancer beside those of a release, with their selectors and target ports.
 * The release's own stay as Helm created them. Create and update wait until each has its address.
 */
export class Entrances extends kindResource<EntrancesInputs, "state">("croft:ports:Entrances", {
  state: "open",
}) {}
