import { statedIn } from "../../artifacts/stated";
import { registryOf } from "../../inventory/image-reference";
import { realMachines } from "../../inventory/twin/endpoints";
import type { TwinNetwork } from "./plan";

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** What the hosts of a twin may connect to, besides their own network and the internet. */
export interface FirewallPlan {
  /** The real site's machines, which may have public addresses. */
  readonly blocked: readonly string[];
  /** Resolvers, package mirrors and registries, which may be in the home network. */
  readonly allowed: readonly Endpoint[];
  /** Whether their pods may connect to the internet too. */
  readonly arePodsOnline: boolean;
}

/**
 * @param inventory as data; it may have faults
 * @param resolvers the hosts' resolv.conf @param sources their apt sources
 */
export function planFirewall(
  inventory: unknown,
  network: TwinNetwork,
  resolvers: string,
  sources: string,
  env: NodeJS.ProcessEnv,
): FirewallPlan {
  const { dns, registries } = (inventory ?? {}) as {
    dns?: { upstream?: unknown } | null;
    registries?: object | null;
  };
  const nameServers = [resolvers.match(/(?<=^nameserver )\S+/gm) ?? [], dns?.upstream ?? []].flat();
  const images = statedIn(inventory).releases?.flatMap(({ programs = [] }) => programs) ?? [];
  const hosts = [
    ...Object.keys(registries ?? {}),
    ...images.flatMap(({ image }) => (image ? registryOf(image) : [])),
  ];
  const urls = [
    ...(sources.match(/https?:\/\/\S+/g) ?? []),
    ...hosts.map((host) => `https://${host}`),
  ];
  return {
    arePodsOnline: env["CROFT_LAB_PODS_ONLINE"] === "true",
    blocked: realMachines(inventory, network.subnet),
    allowed: [
      ...nameServers.map((host) => ({ host: String(host), port: 53 })),
      ...[...new Set(urls)].filter((url) => URL.canParse(url)).map(endpointOf),
    ],
  };
}

function endpointOf(url: string): Endpoint {
  const { hostname, port, protocol } = new URL(url);
  return { host: hostname, port: Number(port || (protocol === "http:" ? 80 : 443)) };
}

/** Networks that are not routed on the internet. A twin has no IPv6 route. @see RFC 6890 */
const localNetworks = [
  "10.0.0.0/8",
  "100.64.0.0/10",
  "169.254.0.0/16",
  "172.16.0.0/12",
  "192.168.0.0/16",
  "198.18.0.0/15",
];

/** Linux's default, with which a host's own packets arrive. */
const hostTtl = 64;

const ttlRule = (cgroup: string) =>
  `OUTPUT -t mangle -m cgroup --path ${cgroup} -m addrtype --dst-type UNICAST -j TTL --ttl-set ${hostTtl - 1}`;

/** Beside cgroup v1, this is the hierarchy that iptables matches. */
const unified = "/sys/fs/cgroup/unified";

/**
 * By path, the files of a host that give the pods in its own network the TTL of the others. The
 * rule needs their cgroup to exist. It is a slice with cgroup v2, and a folder of the kubelet's
 * with v1.
 */
export const hostNetworkFiles = {
  "/usr/lib/systemd/system/kubepods.slice.d/twin.conf": "[Unit]\nWants=twin-pods.service\n",
  "/usr/lib/systemd/system/twin-pods.service": `[Unit]
Description=The twin's mark on packets from pods in the host's network
BindsTo=kubepods.slice
After=kubepods.slice

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/iptables --wait -A ${ttlRule("kubepods.slice")}
ExecStop=-/usr/sbin/iptables --wait -D ${ttlRule("kubepods.slice")}
`,
  "/usr/lib/systemd/system/multi-user.target.d/twin-pods.conf":
    "[Unit]\nWants=twin-pods-v1.service\n",
  "/usr/lib/systemd/system/twin-pods-v1.service": `[Unit]
Description=The twin's mark on packets from pods in the host's network, with cgroup v1
ConditionPathIsDirectory=${unified}
Before=kubelet.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/bin/mkdir -p ${unified}/kubepods
ExecStart=/usr/sbin/iptables --wait -A ${ttlRule("kubepods")}
`,
};

/**
 * Removes the twin's table. It is added first, since deleting a table that does not exist fails.
 */
export const renderNoFirewall = ({ bridge }: TwinNetwork): string =>
  `add table ip ${bridge}\ndelete table ip ${bridge}\n`;

/**
 * Rules for the workstation, where nothing that runs on a host can remove them. The input hook is
 * for a workstation that is itself one of the site's machines.
 * @param plan with IPv4 addresses in place of names
 */
export function renderFirewall(
  network: TwinNetwork,
  { blocked, allowed, arePodsOnline }: FirewallPlan,
): string {
  const { bridge, subnet } = network;
  const rules = [
    `oifname "${bridge}" accept`,
    `ip daddr ${subnet} accept`,
    "ct direction reply accept",
    ...allowed.map(
      ({ host, port }) => `ip daddr ${host} meta l4proto { tcp, udp } th dport ${port} accept`,
    ),
    ...[...localNetworks, ...blocked].map(
      (network) => `ip daddr ${network} reject with icmp type admin-prohibited`,
    ),
    // A node masquerades its pods, but has taken one from the TTL of their packets. The workstation
    // takes one from every packet before its forward hook sees it.
    ...(arePodsOnline
      ? []
      : [`ip ttl != { ${hostTtl - 1}, ${hostTtl} } reject with icmp type admin-prohibited`]),
  ];
  const hook = (name: string) =>
    `  chain ${name} { type filter hook ${name} priority -10; iifname "${bridge}" jump twin; }`;
  return [
    `${renderNoFirewall(network)}table ip ${bridge} {`,
    "  chain twin {",
    ...[...new Set(rules)].map((rule) => `    ${rule}`),
    "  }",
    hook("forward"),
    hook("input"),
    "}\n",
  ].join("\n");
}
