import { type Host, isNode, type Site } from "../../inventory/site";
import type { Preparation } from "../layer";
import { isIpv6 } from "./forwarding";
import { homeNetworks } from "./home-networks";

/** The pods' bridge and tunnels, by the names that flannel gives them. */
const podInterfaces = ["cni0", "flannel.1", "flannel-v6.1"];

/** Ports that DHCP replies arrive at, for IPv4 and IPv6. */
export const dhcpPorts = [68, 546];

/**
 * flannel's UDP port. Whoever reaches it can send packets into the pod network, with any source
 * address.
 */
export const vxlanPort = 8472;

interface FirewallBase {
  /** Trusted interfaces: everything that arrives through them is accepted. */
  readonly inside: readonly string[];
  /**
   * Networks of the mesh, the pods and the services, CIDR. Packets to them from outside are
   * dropped.
   */
  readonly networks: readonly string[];
  /**
   * Ports that pods may connect to only within the cluster's networks.
   * @default absent: pods are not filtered
   */
  readonly closedToPods?: {
    readonly ports: readonly number[];
    readonly except: readonly string[];
    /** @default absent: none */
    readonly endpoints?: Preparation["endpointsClosedToPods"];
  };
  /** TCP ports of the host that only these addresses and networks reach. @default absent: none */
  readonly clusterOnly?: { readonly ports: readonly number[]; readonly from: readonly string[] };
}

/** What a host that faces the internet accepts from outside the mesh. */
export interface FirewallPlan extends FirewallBase {
  /** Open ports, sorted. */
  readonly tcp: readonly number[];
  readonly udp: readonly number[];
}

/**
 * What a host at home refuses. All else is accepted, so that the owner's other services stay as
 * they are.
 */
export interface HomeFirewallPlan extends FirewallBase {
  readonly hasVxlan: boolean;
  /** Sorted. Over IPv6, only `home` reaches them. With IPv4, the router's NAT sees to that. */
  readonly privatePorts: readonly number[];
  /** IPv6 networks, CIDR. */
  readonly home: readonly string[];
}

const sorted = (ports: readonly number[]) => [...new Set(ports)].sort((a, b) => a - b);

function planBase(site: Site, host: Host, layers: readonly Preparation[]): FirewallBase {
  const { podNetwork, serviceNetwork } = site.kubernetes ?? {};
  const cluster = [podNetwork, serviceNetwork].filter((network) => network !== undefined);
  const ports = sorted(layers.flatMap((share) => share.closedToPods ?? []));
  const endpoints = layers.flatMap((layer) => layer.endpointsClosedToPods ?? []);
  const clusterOnly = {
    ports: sorted(layers.flatMap((layer) => layer.clusterOnlyPorts ?? [])),
    from: [...site.hosts.filter(isNode).map(({ meshAddress }) => meshAddress), ...cluster],
  };
  return {
    inside: ["lo", ...layers.flatMap((share) => share.trustedInterfaces ?? []), ...podInterfaces],
    networks: [site.mesh.network, ...cluster],
    ...(site.firewall &&
      isNode(host) && {
        closedToPods: { ports, except: cluster, ...(endpoints.length > 0 && { endpoints }) },
      }),
    ...(clusterOnly.ports.length > 0 && { clusterOnly }),
  };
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
  return {
    ...planBase(site, host, layers),
    tcp: sorted([host.port, ...layers.flatMap((share) => share.tcpPorts ?? [])]),
    udp: sorted([...dhcpPorts, ...layers.flatMap((share) => share.udpPorts ?? [])]),
  };
}

/** @returns undefined for a host that faces the internet, and on a site without `firewall` */
export function planHomeFirewall(
  site: Site,
  host: Host,
  layers: readonly Preparation[],
): HomeFirewallPlan | undefined {
  if (host.facing === "internet" || !site.firewall) return undefined;
  return {
    ...planBase(site, host, layers),
    hasVxlan: isNode(host),
    privatePorts: sorted(layers.flatMap((share) => share.privatePorts ?? [])),
    home: ["fe80::/10", ...homeNetworks(site).filter(isIpv6)],
  };
}

const set = (items: readonly (number | string)[]) => `{ ${items.join(", ")} }`;
const toNetwork = (network: string) => `${isIpv6(network) ? "ip6" : "ip"} daddr ${network}`;
const fromInside = ({ inside }: FirewallBase) =>
  `iifname ${set(inside.map((name) => `"${name}"`))}`;
const toPorts = (ports: readonly number[]) => `meta l4proto { tcp, udp } th dport ${set(ports)}`;

/**
 * The chain runs before kube-proxy's, which would already have redirected a node port to a pod. It
 * accepts replies to the host's own connections. Nodes and relays forward packets, so without the
 * `daddr` rules a neighbour outside could reach pods, services and mesh members through them.
 *
 * @see nft(8)
 */
export function renderFirewall(plan: FirewallPlan | HomeFirewallPlan): string {
  const rules = [
    "type filter hook prerouting priority mangle; policy accept;",
    "ct state established,related accept",
    ...podRules(plan),
    ...clusterOnlyRules(plan),
    `${fromInside(plan)} accept`,
    ...plan.networks.map((network) => `${toNetwork(network)} drop`),
    "fib daddr type != local accept",
    ...("home" in plan ? homeRules(plan) : internetRules(plan)),
  ];
  return `\tchain outside {\n${rules.map((rule) => `\t\t${rule}\n`).join("")}\t}\n`;
}

/** Whether rendered rules are those of a host that faces the internet. */
export const dropsOtherPorts = (rules: string): boolean => /^\s*drop$/m.test(rules);

function podRules({ closedToPods }: FirewallBase): string[] {
  if (closedToPods === undefined) return [];
  return [
    `udp dport ${vxlanPort} drop`,
    ...closedToPods.except.map((network) => `${toNetwork(network)} accept`),
    ...(closedToPods.endpoints ?? []).map(
      ({ address, port }) => `${toNetwork(address)} tcp dport ${port} drop`,
    ),
    ...closedToPods.ports.map((port) => `${toPorts([port])} drop`),
  ].map((rule) => `iifname "cni0" ${rule}`);
}

function clusterOnlyRules(plan: FirewallBase): string[] {
  if (plan.clusterOnly === undefined) return [];
  const { ports, from } = plan.clusterOnly;
  const toThem = `tcp dport ${set(ports)}`;
  return [
    ...from.map(
      (source) =>
        `${fromInside(plan)} ${isIpv6(source) ? "ip6" : "ip"} saddr ${source} ${toThem} accept`,
    ),
    `iifname != "lo" ${toThem} fib daddr type local drop`,
  ];
}

/** Networks need ICMP to work. */
const internetRules = ({ tcp, udp }: FirewallPlan) => [
  "meta l4proto { icmp, ipv6-icmp } accept",
  `tcp dport ${set(tcp)} accept`,
  `udp dport ${set(udp)} accept`,
  "drop",
];

const homeRules = ({ hasVxlan, home, privatePorts }: HomeFirewallPlan) => [
  ...(hasVxlan ? [`udp dport ${vxlanPort} drop`] : []),
  ...home.map((network) => `ip6 saddr ${network} accept`),
  // The inventory may not know the home's prefix. A client there that is rejected tries IPv4 at
  // once.
  ...(privatePorts.length > 0 ? [`meta nfproto ipv6 ${toPorts(privatePorts)} reject`] : []),
];
