import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";
import type { PolicyPlan } from "../../plan";

export interface ConnectionsInputs {
  /** The names of the isolated releases. */
  readonly isolated: readonly string[];
  readonly policies: readonly PolicyPlan[];
  /** The namespace of each release, also of those that are not isolated. */
  readonly namespaces: Readonly<Record<string, string>>;
  readonly workers: readonly HostAccess[];
  /** The networks of pods and Services, CIDR. */
  readonly clusterNetworks: readonly string[];
}

/**
 * Before a running release gets its first policy, looks at its open connections. It refuses to cut
 * off one that the inventory can admit, and warns of the others. It changes nothing on any host.
 */
export class Connections extends kindResource<ConnectionsInputs>(
  "croft:network-policies:Connections",
) {}
