import type { Layer, PreparationOf } from "../layer";
import { isForHome, planListeners } from "./plan";
import { renderKeepalived } from "./render-keepalived";
import { loadBalancerFindings, loadBalancerListeners } from "./validate";
import { virtualIpHosts } from "./virtual-ip-hosts";

/**
 * needrestart would break all connections, on all balancers: hosts upgrade themselves at the same
 * hour.
 */
const undisturbed = {
  "/etc/needrestart/conf.d/50-croft-haproxy.conf": "$nrconf{override_rc}{qr(^haproxy)} = 0;\n",
};

const prepareLoadBalancer: PreparationOf = (site, host) => {
  const balances = host.roles.includes("load-balancer");
  const listeners = planListeners(site, host);
  const proxies = balances || listeners.length > 0;
  const { address } = site.kubernetes ?? {};
  const holds = address !== undefined && virtualIpHosts(site.hosts).includes(host);
  return {
    packages: [...(proxies ? ["haproxy", "socat"] : []), ...(holds ? ["keepalived"] : [])],
    ...(balances ? { memoryMiB: 128 } : {}),
    // From outside, the Kubernetes API and the object storage are reachable through the mesh only.
    tcpPorts: listeners
      .filter(({ traffic }) => !["api", "objects"].includes(traffic))
      .map(({ port }) => port),
    privatePorts: listeners.filter((listener) => isForHome(site, listener)).map(({ port }) => port),
    files: { ...(proxies && undisturbed), ...(holds && renderKeepalived(address).files) },
  };
};

export const loadBalancerLayer: Layer = {
  findings: loadBalancerFindings,
  listeners: loadBalancerListeners,
  preparation: prepareLoadBalancer,
};
