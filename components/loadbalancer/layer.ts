import type { Layer } from "../layer";
import { prepareLoadBalancer } from "./prepare";
import { loadBalancerFindings, loadBalancerListeners } from "./validate";

export const loadBalancerLayer: Layer = {
  findings: loadBalancerFindings,
  listeners: loadBalancerListeners,
  preparation: prepareLoadBalancer,
};
