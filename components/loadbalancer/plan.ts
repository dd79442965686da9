import { apiPort } from "../../inventory/api-port";
import { type Host, type Site, withRole } from "../../inventory/site";
import { bracketed } from "../../provider/text";
import { nearest } from "../kubernetes/endpoint";
import { gatewayHosts, objectsPort } from "../storage/objects";

/** A port that the balancers listen on, and the servers behind it. */
export interface Listener {
  /** Name of frontend and backend: "api", "web", "web.tls", "release-visits", "release-visits.tls", "objects". */
  readonly name: string;
  readonly port: number;
  /**
   * "api", "tls" and "objects" pass bytes through; "http" adds the client's address to each request, and "pages" sends it
   * ahead of the bytes, by the PROXY protocol. "api" and "objects" are for the home and the mesh only.
   */
  readonly traffic: "api" | "http" | "tls" | "pages" | "objects";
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

/**
 * Listeners in port order, the same on every balancer of the site. Only one that is a control plane lacks the API's, since its
 * own API server has that port, and likewise one that has a gateway to the object storage.
 */
export function planListeners(
  site: Site,
  balancer: Pick<Host, "name" | "roles"> = { name: "", roles: [] },
): readonly Listener[] {
  const behind = (hosts: readonly Host[], port: number): BackendServer[] =>
    hosts.map((host) => ({ name: host.name, address: host.meshAddress, port }));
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
  const web = (name: string, port: 80 | 443, nodePort: number): Listener => ({
    name,
    port,
    traffic: port === 443 ? "tls" : "http",
    servers: behind(withRole(site, "worker"), nodePort),
  });
  const releases = site.releases.flatMap(({ name, expose }) => {
    if (expose === undefined) return [];
    const { port, nodePort, tlsNodePort } = expose;
    // The prefix keeps the backend of a release called "api" apart from the cluster's, and no release has a dot in its name.
    return [
      web(`release-${name}`, port, nodePort),
      ...(tlsNodePort === undefined ? [] : [web(`release-${name}.tls`, 443, tlsNodePort)]),
    ];
  });
  const pages: Listener[] =
    site.web === undefined
      ? []
      : [web("web", 80, 80), { ...web("web.tls", 443, 443), traffic: "pages" }];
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
  return [...api, ...pages, ...releases, ...objects].sort((a, b) => a.port - b.port);
}

/** URL of the release that is exposed on port 80; undefined without one, or without a balancer. */
export function pageUrl(site: Site): string | undefined {
  const balancer = nearest(withRole(site, "load-balancer"));
  const exposed = site.releases.some(({ expose }) => expose?.port === 80);
  return balancer !== undefined && exposed ? `http://${bracketed(balancer.address)}/` : undefined;
}
