import type { Host, Site } from "../../inventory/site";
import { bracketed } from "../../provider/text";
import { homeAddress } from "../addons/dns/servers";
import { dhcpPorts } from "../host/firewall";
import { planHost } from "../host/plan";
import { layers } from "../layers";
import { endpointHostOf } from "../mesh/endpoint";
import type { Exposure, Opening } from "../outputs";
import { entryHostsOf, exposedPorts } from "../addons/ports/exposed-ports";
import { connectionOf, hasWayIn, isRentedBalancer } from "../addons/web/access";
import { planWeb, type Route, urlOf } from "../addons/web/plan";

interface Port extends Opening {
  readonly port: number;
  readonly protocol: "tcp" | "udp";
}

/**
 * Everything that the site opens to the internet: the firewalls' ports, the router's, and the
 * public web apps.
 */
export function planExposure(site: Site): Exposure {
  const at = (where: string, ports: readonly Port[]) =>
    ports.map(
      ({ port, protocol, ...exposure }) => [`${where}:${port}/${protocol}`, exposure] as const,
    );
  return Object.fromEntries([
    ...site.hosts.flatMap((host) => at(host.name, firewallPorts(site, host))),
    ...at(bracketed(site.mesh.endpoint?.address ?? ""), routerPorts(site)),
    ...publicUrls(site),
  ]);
}

/** A sentence for each port that the router must forward. */
export function forwardingAdvice(site: Site): string[] {
  return routerPorts(site).map(
    ({ port, protocol, purpose, forwardTo }) =>
      `The router at ${site.mesh.endpoint!.address} must forward ${protocol.toUpperCase()} port ${port} to ${forwardTo}, for ${purpose}.`,
  );
}

function meshPorts({ mesh: { carriers, port, tincPort } }: Site): Port[] {
  return carriers.flatMap((carrier): Port[] =>
    carrier === "wireguard"
      ? [{ port, protocol: "udp", purpose: "WireGuard", login: true }]
      : (["tcp", "udp"] as const).map((protocol) => ({
          port: tincPort,
          protocol,
          purpose: "tinc",
          login: true,
        })),
  );
}

const open = (port: number, purpose: string): Port => ({
  port,
  protocol: "tcp",
  purpose,
  login: false,
});

const webPorts = [80, 443].map((port) => open(port, "web apps"));

const publicPorts = ({ releases }: Site) =>
  releases
    .flatMap((release) => exposedPorts(release.name, release))
    .filter(({ from }) => from === "internet");

/** The firewall's own plan says which ports these are, so none can be open and not listed. */
function firewallPorts(site: Site, host: Host): Port[] {
  if (host.facing !== "internet") return [];
  const firewall = planHost(layers, site, host).firewall!;
  const known: Port[] = [
    { ...open(host.port, "SSH"), login: true },
    ...dhcpPorts.map((port): Port => ({ ...open(port, "DHCP replies"), protocol: "udp" })),
    ...meshPorts(site),
    ...publicPorts(site).map(({ port, release }) => open(port, `releases.${release}`)),
    ...webPorts,
  ];
  return (["tcp", "udp"] as const).flatMap((protocol) =>
    firewall[protocol].map(
      (port) =>
        known.find((candidate) => candidate.port === port && candidate.protocol === protocol) ?? {
          ...open(port, "another service"),
          protocol,
        },
    ),
  );
}

/** What a host that faces the internet serves needs no port of the router. */
function routerPorts(site: Site): Port[] {
  const meshHost = endpointHostOf(site);
  if (meshHost === undefined) return [];
  const described = (host: Host) => `${host.name} (${homeAddress(host) ?? host.address})`;
  const to = (forwardTo: string) => (port: Port) => ({ ...port, forwardTo });
  const web = planWeb(site);
  const hasVisitors =
    site.web?.tunnel === undefined
      ? publicUrls(site).length > 0 || connectionOf(site).expectsVisitors
      : web?.acme !== undefined && web.acme.dns === undefined;
  const needsWeb = hasVisitors && !site.hosts.some(isRentedBalancer);
  const front = site.hosts.find(({ address }) => address === web?.front);
  return [
    ...meshPorts(site).map(to(described(meshHost))),
    ...(needsWeb ? webPorts : []).map(
      to(front ? described(front) : `the virtual IP (${web?.front})`),
    ),
    ...publicPorts(site).flatMap((exposed) => {
      const hosts = entryHostsOf(site.hosts, exposed);
      if (hosts.some(({ facing }) => facing === "internet")) return [];
      return to(described(hosts[0]!))(open(exposed.port, `releases.${exposed.release}`));
    }),
  ];
}

/** A path that is exempt from a login is an entry of its own. */
function publicUrls(site: Site): (readonly [string, Opening])[] {
  const web = planWeb(site);
  if (web === undefined || !hasWayIn(connectionOf(site))) return [];
  const routes: (Route & { purpose: string })[] = [
    ...[...web.pages, ...(web.ofCharts ?? [])].map((app) => ({
      ...app,
      purpose: `releases.${app.release}`,
    })),
    ...web.outside.pages.map((app) => ({ ...app, purpose: `web.pages.${app.name}` })),
  ];
  return routes
    .filter(({ from }) => from === "internet")
    .flatMap(({ purpose, login, ...route }) => [
      [urlOf(route), { purpose, login: login !== undefined }] as const,
      ...(login?.except ?? []).map(
        (path) => [urlOf({ ...route, path }), { purpose, login: false }] as const,
      ),
    ]);
}
