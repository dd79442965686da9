import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface EnforcementInputs {
  readonly access: HostAccess;
  /** What keeps the node from enforcing policies, one sentence each. Always declared empty. */
  readonly problems: readonly string[];
}

/**
 * That a node enforces NetworkPolicies. The enforcer's pod is ready whether or not its rules are in
 * the kernel, so this reads them. An update restarts what writes them. A kernel that cannot enforce
 * is a warning, so that a site can be rehearsed on it. Delete does nothing.
 */
export class Enforcement extends kindResource<EnforcementInputs, "problems">(
  "croft:network-policies:Enforcement",
  { problems: [] },
) {}
