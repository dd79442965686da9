import type { Host, Site } from "../../inventory/site";
import type { Preparation } from "../layer";

/** The pods' bridge and tunnels, by the names that flannel gives them. */
const podInterfaces = ["cni0", "flannel.1", "flannel-v6.1"];

/** Ports that DHCP replies arrive at, for IPv4 and IPv6. */
export const dhcpPorts = [68, 546];

/** What a host accepts from outside the mesh. */
export interface FirewallPlan {
  /** Trusted interfaces: everything that arrives through them is accepted. */
  readonly inside: readonly string[];
  /** Networks of the mesh, the pods and the services, CIDR. Packets to them from outside are dropped. */
  readonly networks: readonly string[];
  /** Open ports, sorted. */
  readonly tcp: readonly number[];
  readonly udp: readonly number[];
}

/**
 * Opens the ports of SSH and DHCP, and those that the layers ask for.
 *
 * @returns undefined for a host that does not face the internet
 */
export function planFirewall(
  site: Site,
  host: Host,
  layers: readonly Preparation[],
): FirewallPlan | undefined {
  if (host.facing !== "internet") return undefined;
  const { podNetwork, serviceNetwork } = site.kubernetes ?? {};
  const sorted = (ports: readonly number[]) => [...new Set(ports)].sort((a, b) => a - b);
  return {
    inside: ["lo", ...layers.flatMap((it) => it.trustedInterfaces ?? []), ...podInterfaces],
    networks: [site.mesh.network, podNetwork, serviceNetwork].filter((it) => it !== undefined),
    tcp: sorted([host.port, ...layers.flatMap((it) => it.tcpPorts ?? [])]),
    udp: sorted([...dhcpPorts, ...layers.flatMap((it) => it.udpPorts ?? [])]),
  };
}

/**
 * The chain runs before kube-proxy's, which would already have redirected a node port to a pod. It accepts replies to
 * the host's own connections, and ICMP, which networks need to work. Nodes and relays forward packets, so without the
 * `daddr` rules a neighbour outside could reach pods, services and mesh members through them.
 *
 * @see nft(8)
 */
export function renderFirewall({ inside, networks, tcp, udp }: FirewallPlan): string {
  const set = (items: readonly (number | string)[]) => `{ ${items.join(", ")} }`;
  return [
    "\tchain outside {",
    "\t\ttype filter hook prerouting priority mangle; policy accept;",
    "\t\tct state established,related accept",
    `\t\tiifname ${set(inside.map((name) => `"${name}"`))} accept`,
    ...networks.map((it) => `\t\t${it.includes(":") ? "ip6" : "ip"} daddr ${it} drop`),
    "\t\tfib daddr type != local accept",
    "\t\tmeta l4proto { icmp, ipv6-icmp } accept",
    `\t\ttcp dport ${set(tcp)} accept`,
    `\t\tudp dport ${set(udp)} accept`,
    "\t\tdrop",
    "\t}",
    "",
  ].join("\n");
}
