import { isNode } from "#inventory/site";
import type { Layer, PreparationOf } from "../../layer";
import { policiesDescribers } from "./describe";
import { enforcersTopic } from "./health";
import { endpointsClosedByFirewall } from "./host-ports";
import { unit } from "./node-rules";
import { enforcerArtifactFaults } from "./plan";
import { networkPoliciesFindings } from "./validate";

/**
 * `nft` checks and removes the enforcer's table. The kernel loads the modules for queues by itself.
 */
const prepareNetworkPolicies: PreparationOf = (site, host) => ({
  ...(site.kubernetes?.networkPolicies &&
    isNode(host) && { packages: ["nftables"], ruleUnits: [unit] }),
  endpointsClosedToPods: endpointsClosedByFirewall(site),
});

export const networkPoliciesLayer: Layer = {
  findings: networkPoliciesFindings,
  preparation: prepareNetworkPolicies,
  downloadFaults: enforcerArtifactFaults,
  describers: { "croft:network-policies:NetworkPolicies": policiesDescribers },
  status: { cluster: enforcersTopic },
};
