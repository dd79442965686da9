import type { architectures, facings, roles, states } from "./schema/host";
import type { SectionFacts } from "./sections";

/**
 * A validated inventory, with defaults filled in and all references resolved. Everything downstream
 * (plans, renders, components) takes this and nothing else; it holds no secret. Addresses, names
 * and networks are normalised to the form that hosts report.
 */
export interface Site extends SectionFacts {
  /** Name of the environment, a DNS label; also the cluster's name. */
  readonly name: string;
  /** Managed hosts, sorted by name, so that the order of the inventory's lines changes nothing. */
  readonly hosts: readonly Host[];
  /** Members of the mesh that are not managed hosts, sorted by name. */
  readonly peers: readonly RoamingPeer[];
  /** Domain of the hosts' names, in lower case. @default absent: they are unqualified */
  readonly domain?: string;
  /**
   * Machines that are known by name and not managed, sorted by name.
   * @default absent: there are none
   */
  readonly neighbours?: readonly Neighbour[];
  /**
   * Whether all hosts filter packets.
   * @default absent: it is turned off, except on those that face the internet
   */
  readonly firewall?: true;
  readonly artifacts: Artifacts;
  /** NTP servers, host names or addresses. @default the four of the Debian pool */
  readonly timeServers: readonly string[];
}

export interface Neighbour {
  readonly name: string;
  readonly address: string;
  /** Port of its metrics. @default absent: it exposes none */
  readonly exporter?: number;
}

export type Architecture = (typeof architectures)[number];
export type Role = (typeof roles)[number];

export interface Host {
  /**
   * DNS label, equal to the machine's `hostname`. It identifies the host everywhere, instead of an
   * index or an address.
   */
  readonly name: string;
  readonly className: string;
  readonly architecture: Architecture;
  /** Sorted. */
  readonly roles: readonly Role[];
  /** Address or name on the local network. */
  readonly address: string;
  /** The address that SSH connects to. @default `address` */
  readonly ssh?: string;
  readonly port: number;
  readonly user: string;
  /** Pinned public host key, "ssh-ed25519 AAAA...". */
  readonly hostKey: string;
  /** The host through which SSH reaches it. @default absent: it is contacted directly */
  readonly jump?: Host;
  /**
   * The router (NAT) that it is behind. Only hosts behind the same one can connect to it.
   * @default absent: any host can
   */
  readonly behind?: string;
  /** Address in the mesh, which identifies the host inside the cluster. */
  readonly meshAddress: string;
  readonly state: (typeof states)[number];
  /** The network outside the mesh: a trusted one, or the internet. */
  readonly facing: (typeof facings)[number];
  /** Whole disks given to storage, by stable path (/dev/disk/by-id/...), sorted. */
  readonly disks: readonly string[];
  /** The device that powers it on and off, or meters its power. @default absent */
  readonly power?: Power;
  /** Debian packages that the inventory adds, sorted. @default absent: none */
  readonly packages?: readonly string[];
  /** Kubernetes node labels beyond those of the roles. */
  readonly labels: Readonly<Record<string, string>>;
  /** Kubernetes taints, "key=value:Effect" or "key:Effect", sorted. */
  readonly taints: readonly string[];
}

/**
 * `address` is that of the smart plug, power switch or BMC. With `wake-on-lan`, it is the network's
 * broadcast address.
 */
export type Power = { readonly address: string } & (
  | { readonly kind: "shelly" | "tasmota" }
  | {
      readonly kind: "json";
      /** Path and query of the meter's URL, without the leading slash. */
      readonly page: string;
      /** Path of the power reading in the JSON response: "meters.0.power". */
      readonly watts: string;
    }
  | {
      readonly kind: "digital-loggers";
      /** From 1, as on the switch. */
      readonly outlet: number;
      readonly user: string;
    }
  | { readonly kind: "ipmi"; readonly user: string }
  | { readonly kind: "wake-on-lan"; readonly mac: string }
);

export interface RoamingPeer {
  readonly name: string;
  readonly meshAddress: string;
  /** The router that it is always behind. @default absent: it may be anywhere */
  readonly behind?: string;
}

export interface Artifacts {
  /** Lock file with the hash of every artifact, relative to the project. */
  readonly lock: string;
  /** One HTTP base and one OCI registry for everything. @default absent: upstream */
  readonly mirror?: { readonly http: string; readonly registry: string };
}

/** Whether a host is a node of the cluster, which a control plane is too. */
export function isNode({ roles }: Pick<Host, "roles">): boolean {
  return roles.includes("control-plane") || roles.includes("worker");
}

/** The taint of control planes, with any value. */
export const controlPlaneTaint = /^node-role\.kubernetes\.io\/control-plane(=[^:]*)?:NoSchedule$/;

/** Whether a taint keeps pods without a toleration, such as Traefik's, off a node. */
export function isTainted({ taints }: Pick<Host, "taints">): boolean {
  return taints.some((taint) => !taint.endsWith(":PreferNoSchedule"));
}

/**
 * Hosts that the clients of web apps connect to: the load balancers, or else the workers that run
 * Traefik, if any does.
 */
export function webEntryHosts(site: Site): readonly Host[] {
  const workers = withRole(site, "worker");
  const choices = [withRole(site, "load-balancer"), workers.filter((host) => !isTainted(host))];
  return choices.find(({ length }) => length > 0) ?? workers;
}

/**
 * Hosts that mount the CephFS: the nodes of the cluster, or Ceph's own hosts on a site without a
 * cluster.
 */
export function mountingHosts<Some extends Pick<Host, "roles">>(
  hosts: readonly Some[],
): readonly Some[] {
  const nodes = hosts.filter(isNode);
  return nodes.length > 0 ? nodes : hosts.filter(({ roles }) => roles.includes("storage"));
}

/** Hosts with a role, in name order. */
export function withRole(site: Site, role: Role): readonly Host[] {
  return site.hosts.filter((host) => host.roles.includes(role));
}
