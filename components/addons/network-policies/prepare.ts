import { isNode } from "#inventory/site";
import type { PreparationOf } from "../../layer";
import { endpointsClosedByFirewall } from "./host-ports";
import { unit } from "./node-rules";

/** `nft` checks and removes the enforcer's table. The kernel loads the modules for queues by itself. */
export const prepareNetworkPolicies: PreparationOf = (site, host) => ({
  ...(site.kubernetes?.networkPolicies &&
    isNode(host) && { packages: ["nftables"], ruleUnits: [unit] }),
  endpointsClosedToPods: endpointsClosedByFirewall(site),
});
