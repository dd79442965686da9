/**
 * Ports of hosts that have no login, and that only some pods may reach. A node masquerades all its
 * pods alike, so the firewall can close a port to all or none. If some pod needs it, the policies
 * of the other releases close it.
 */
import { canonical } from "#inventory/network";
import { hostOf } from "#inventory/schema/texts";
import { type Site, withRole } from "#inventory/site";
import { ports } from "../../common/metrics-ports";
import { closedHostPorts } from "../ports/logins";

/** A TCP port. */
export interface Endpoint {
  readonly address: string;
  readonly port: number;
}

/** Those of Prometheus and Alertmanager. */
function monitoringEndpoints(site: Site): Endpoint[] {
  if (site.monitoring === undefined) return [];
  return withRole(site, "monitoring").flatMap(({ meshAddress: address }) =>
    [ports.prometheus, ports.alertmanager].map((port) => ({ address, port })),
  );
}

/** Those that no pod needs. Traefik needs one that is in `web.pages`. */
export function endpointsClosedByFirewall(site: Site): Endpoint[] {
  if (!site.firewall || site.monitoring?.from?.length) return [];
  const isRouted = ({ address, port }: Endpoint) =>
    site.web?.pages?.some(
      ({ url }) => canonical(hostOf(url)) === address && Number(new URL(url).port) === port,
    );
  return monitoringEndpoints(site).filter((endpoint) => !isRouted(endpoint));
}

/** Those that the inventory opens to a release. */
export const admittedEndpoints = (site: Site, client: string): Endpoint[] =>
  site.monitoring?.from?.includes(client) ? monitoringEndpoints(site) : [];

/**
 * Those that the policy of a release has to close: of monitoring, and behind the login of another
 * release in a node's network.
 */
export function endpointsClosedByPolicy(site: Site, client: string): Endpoint[] {
  const handled = [...endpointsClosedByFirewall(site), ...admittedEndpoints(site, client)];
  const ofMonitoring = monitoringEndpoints(site).filter(
    ({ port }) => !handled.some((endpoint) => endpoint.port === port),
  );
  const ofLogins = site.releases
    .filter(({ name, networkPolicy }) => name !== client && !networkPolicy?.from?.includes(client))
    .flatMap((release) => closedHostPorts(site, release))
    .flatMap(({ host, port }) =>
      [host.meshAddress, host.address, site.kubernetes!.address ?? []]
        .flat()
        .map((address) => ({ address, port })),
    );
  return [...ofMonitoring, ...ofLogins];
}
