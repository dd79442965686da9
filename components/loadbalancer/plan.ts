import { apiPort } from "../../inventory/api-port";
import { type Host, type Site, withRole } from "../../inventory/site";
import { bracketed } from "../../provider/text";
import { nearest } from "../common/api-endpoint";
import {
  type ExposedPort,
  exposedPorts,
  entryHostsOf,
  isWebPort,
} from "../addons/ports/exposed-ports";
import { gatewayHosts, objectsPort } from "../storage/objects";
import { homeNetworks } from "../host/home-networks";

/** A port that the balancers listen on, and the servers behind it. */
export interface Listener {
  /**
   * Name of frontend and backend: "api", "web", "web.tls", "release-visits", "release-visits.tls",
   * "release-mqtt.1883".
   */
  readonly name: string;
  readonly port: number;
  /**
   * "api", "tls", "tcp" and "objects" pass bytes through; "http" adds the client's address to each
   * request, and "ingress" sends it ahead of the bytes, by the PROXY protocol. "api" and "objects"
   * are for the home and the mesh only.
   */
  readonly traffic: "api" | "http" | "tls" | "tcp" | "ingress" | "objects";
  /** Address of a server that is this very host and port. @default absent: there is none */
  readonly itself?: string;
  /**
   * On a host that faces the internet: client addresses that Traefik would take for the home's, and
   * the mesh address, at which they are. @default absent: every client's address is passed on
   */
  readonly foreign?: { readonly networks: readonly string[]; readonly exceptAt: string };
  /** In name order. */
  readonly servers: readonly BackendServer[];
}

export interface BackendServer {
  /** Host name. */
  readonly name: string;
  /** Mesh address. */
  readonly address: string;
  readonly port: number;
}

const behind = (hosts: readonly Host[], port: number): BackendServer[] =>
  hosts.map((host) => ({ name: host.name, address: host.meshAddress, port }));

const allExposed = (site: Site): ExposedPort[] =>
  site.releases.flatMap((release) => exposedPorts(release.name, release));

/**
 * The hosts with haproxy: balancers, and the nodes that expose a port because the site has no
 * balancer for it. In name order.
 */
export function proxyHosts(site: Site): readonly Host[] {
  const exposing = new Set(
    allExposed(site).flatMap((exposed) => entryHostsOf(site.hosts, exposed)),
  );
  return site.hosts.filter((host) => host.roles.includes("load-balancer") || exposing.has(host));
}

/**
 * A host's listeners, in port order. A balancer that is a control plane has no API listener, since
 * its own API server uses that port. The same goes for one that runs an object storage gateway. Any
 * other host has at most those of releases.
 *
 * @param balancer @default the first
 */
export function planListeners(
  site: Site,
  balancer: Host | undefined = withRole(site, "load-balancer")[0],
): readonly Listener[] {
  if (balancer === undefined) return [];
  const releases = releaseListeners(site, balancer);
  if (!balancer.roles.includes("load-balancer")) return releases;
  const api: Listener[] =
    site.kubernetes === undefined || balancer.roles.includes("control-plane")
      ? []
      : [
          {
            name: "api",
            port: apiPort,
            traffic: "api",
            servers: behind(withRole(site, "control-plane"), apiPort),
          },
        ];
  const workers = withRole(site, "worker");
  const foreign = balancer.facing === "internet" && {
    foreign: { networks: homeNetworks(site), exceptAt: balancer.meshAddress },
  };
  const ingress: Listener[] =
    site.web === undefined
      ? []
      : [
          { name: "web", port: 80, traffic: "http", servers: behind(workers, 80) },
          {
            name: "web.tls",
            port: 443,
            traffic: "ingress",
            servers: behind(workers, 443),
            ...foreign,
          },
        ];
  const gateways = gatewayHosts(site);
  const objects: Listener[] =
    gateways.length === 0 || gateways.some(({ name }) => name === balancer.name)
      ? []
      : [
          {
            name: "objects",
            port: objectsPort,
            traffic: "objects",
            servers: behind(gateways, objectsPort),
          },
        ];
  return [...api, ...ingress, ...releases, ...objects].sort((a, b) => a.port - b.port);
}

/**
 * Whether nobody from the internet is meant to connect. Traefik decides that for each web app
 * itself.
 */
export const isForHome = (site: Site, { traffic, port }: Listener): boolean =>
  ["api", "objects"].includes(traffic) ||
  allExposed(site).some((candidate) => candidate.port === port && candidate.from === "home");

function releaseListeners(site: Site, host: Host): Listener[] {
  const all = allExposed(site).sort((a, b) => a.port - b.port);
  // A node has kube-proxy to find the pods.
  const nodes = host.roles.includes("load-balancer") ? withRole(site, "worker") : [host];
  const has = (hosts: readonly Host[]) => hosts.some(({ name }) => name === host.name);
  return all
    .filter((exposed) => has(entryHostsOf(site.hosts, exposed)))
    .map(({ release, port, nodePort = port }) => {
      const second =
        port === 443 && all.some((port) => port.release === release && port.port === 80);
      return {
        // The prefix keeps the backend of a release called "api" apart from the cluster's, and no
        // release has a dot in its name.
        name: `release-${release}${second ? ".tls" : isWebPort(port) ? "" : `.${port}`}`,
        port,
        traffic: port === 80 ? "http" : port === 443 ? "tls" : "tcp",
        servers: behind(nodes, nodePort),
        ...(nodePort === port && has(nodes) && { itself: host.meshAddress }),
      };
    });
}

/** URL of the release that is exposed on port 80; undefined without one. */
export function webAppUrl(site: Site): string | undefined {
  const exposed = allExposed(site).find(({ port }) => port === 80);
  const host = exposed && nearest(entryHostsOf(site.hosts, exposed));
  return host && `http://${bracketed(host.address)}/`;
}
