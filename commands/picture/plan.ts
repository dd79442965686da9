import { planHost } from "../../components/host/plan";
import { layers } from "../../components/layers";
import type { Host, Role, Site } from "../../inventory/site";

/** Hosts that share a network. */
export interface Place {
  readonly title: string;
  readonly cards: readonly Card[];
}

export interface Card {
  readonly name: string;
  readonly offline: boolean;
  /** What it is and what runs on it, a line each. */
  readonly lines: readonly string[];
  /**
   * TCP ports that anybody on the internet can reach.
   * @default absent: none, since it does not face the internet
   */
  readonly open?: readonly number[];
}

export interface Picture {
  readonly title: string;
  readonly places: readonly Place[];
  /** What connects all of them. */
  readonly mesh: string;
  /** Members of the mesh that are not hosts. */
  readonly peers: readonly string[];
}

const roleLabels: Readonly<Record<Role, (host: Host) => string>> = {
  "load-balancer": () => "load balancer",
  "control-plane": () => "Kubernetes control plane",
  worker: () => "pods",
  storage: ({ disks }) => `Ceph on ${disks.length} ${disks.length === 1 ? "disk" : "disks"}`,
  monitoring: () => "Prometheus",
};

/** Places by title: the internet, then each router, then the home network. */
export function planPicture(site: Site): Picture {
  const placeOf = ({ behind, facing }: Host) =>
    facing === "internet"
      ? "On the internet"
      : behind === undefined
        ? "At home"
        : `Behind the router ${behind}`;
  const titles = [...new Set(site.hosts.map(placeOf))].sort().reverse();
  const { carriers, network } = site.mesh;
  return {
    title: site.name,
    places: titles.map((title) => ({
      title,
      cards: site.hosts.filter((host) => placeOf(host) === title).map((host) => cardOf(site, host)),
    })),
    mesh: `${carriers.map((carrier) => (carrier === "tinc" ? "tinc" : "WireGuard")).join(" and ")}, ${network}`,
    peers: site.peers.map(({ name }) => name),
  };
}

function cardOf(site: Site, host: Host): Card {
  const open = planHost(layers, site, host).firewall?.tcp;
  return {
    name: host.name,
    offline: host.state !== "present",
    lines: [
      `${host.meshAddress}, ${host.architecture}`,
      ...host.roles.map((role) => roleLabels[role](host)),
    ],
    ...(open === undefined ? {} : { open }),
  };
}
