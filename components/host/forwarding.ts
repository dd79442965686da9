/**
 * IPv6 forwarding is enabled only where it is needed: a host that forwards IPv6 ignores router
 * advertisements unless `accept_ra` of that interface is 2. Its owner has to set that, because the
 * inventory names no interfaces, "all" does not affect existing ones, and "default" would let pods
 * pose as the host's router.
 *
 * @see Documentation/networking/ip-sysctl.rst of Linux, accept_ra
 */
const forwarding = {
  ipv4: { "net.ipv4.ip_forward": "1" },
  ipv6: { "net.ipv6.conf.all.forwarding": "1", "net.ipv6.conf.default.forwarding": "1" },
} as const;

/** Kernel parameters of a host that forwards packets of a network. @param network CIDR */
export function forwardingOf(network: string): Readonly<Record<string, string>> {
  return forwarding[isIpv6(network) ? "ipv6" : "ipv4"];
}

export function isIpv6(network: string): boolean {
  return network.includes(":");
}
