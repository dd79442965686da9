import type { NeedsOf } from "../layer";
import { addressHolders } from "./holders";
import { renderHolder } from "./render-holder";

/** needrestart would break all connections, on all balancers: hosts upgrade themselves at the same hour. */
const undisturbed = {
  "/etc/needrestart/conf.d/50-croft-haproxy.conf": "$nrconf{override_rc}{qr(^haproxy)} = 0;\n",
};

export const loadBalancerNeeds: NeedsOf = (site, host) => {
  const balances = host.roles.includes("load-balancer");
  const { address } = site.kubernetes ?? {};
  const holds = address !== undefined && addressHolders(site.hosts).includes(host);
  return {
    packages: [...(balances ? ["haproxy", "socat"] : []), ...(holds ? ["keepalived"] : [])],
    ...(balances ? { memoryMiB: 128 } : {}),
    files: { ...(balances && undisturbed), ...(holds && renderHolder(address).files) },
  };
};
