import type { Layer, PreparationOf } from "../../layer";
import { planDns, planPeerDns } from "./plan";
import { renderDnsFiles } from "./render";
import { peerDnsUnitName, renderPeerDnsFiles } from "./render-peers";
import { dnsSection } from "./schema";
import { dnsFindings, dnsListeners } from "./validate";

const prepareDns: PreparationOf = (site, host) => {
  const plan = planDns(site);
  const server = plan?.servers.find(({ name }) => name === host.name);
  if (plan === undefined || server === undefined) return {};
  const forPeers = planPeerDns(site);
  return {
    // The package "dnsmasq" would start a server on all addresses, and make it the host's resolver.
    packages: ["dnsmasq-base", ...(forPeers ? ["nftables"] : [])],
    privatePorts: [53],
    ...(forPeers && { ruleUnits: [peerDnsUnitName] }),
    files: {
      ...renderDnsFiles(plan, server),
      ...(forPeers && renderPeerDnsFiles(forPeers, server)),
    },
  };
};

export const dnsLayer: Layer = {
  section: dnsSection,
  findings: dnsFindings,
  listeners: dnsListeners,
  preparation: prepareDns,
};
