import type { Layer } from "../../layer";
import { policiesDescribers } from "./describe";
import { enforcersTopic } from "./health";
import { enforcerArtifactFaults } from "./plan";
import { prepareNetworkPolicies } from "./prepare";
import { networkPoliciesFindings } from "./validate";

export const networkPoliciesLayer: Layer = {
  findings: networkPoliciesFindings,
  preparation: prepareNetworkPolicies,
  downloadFaults: enforcerArtifactFaults,
  describers: { "croft:network-policies:NetworkPolicies": policiesDescribers },
  status: { cluster: enforcersTopic },
};
