import { isNode } from "../../inventory/site";
import type { PreparationOf } from "../layer";

/** `nft` checks and removes the enforcer's table. The kernel loads the modules for queues by itself. */
export const prepareNetworkPolicies: PreparationOf = ({ kubernetes }, host) =>
  kubernetes?.networkPolicies && isNode(host) ? { packages: ["nftables"] } : {};
