import type { PreparationOf } from "../layer";
import { planDns } from "./plan";
import { renderDnsFiles } from "./render";

export const prepareDns: PreparationOf = (site, host) => {
  const plan = planDns(site);
  const server = plan?.servers.find(({ name }) => name === host.name);
  // The package "dnsmasq" would start a server on all addresses, and make it the host's resolver.
  return plan && server ? { packages: ["dnsmasq-base"], files: renderDnsFiles(plan, server) } : {};
};
