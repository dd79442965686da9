import { parseAddress } from "#inventory/network";
import {
  type Host,
  isTainted,
  type RoamingPeer,
  type Site,
  webEntryHosts,
  withRole,
} from "#inventory/site";
import { webAppHosts, planWeb } from "../web/plan";
import { homeAddress, ownDomain, serversAmong } from "./servers";

export interface DnsServer {
  /** Name of its host. */
  readonly name: string;
  /** In the home network. */
  readonly address: string;
  readonly meshAddress: string;
}

export interface DnsRecord {
  /** "nas.home.internal" */
  readonly name: string;
  /** At least one. */
  readonly addresses: readonly string[];
}

export interface DnsPlan {
  readonly servers: readonly DnsServer[];
  /** Empty for the router. */
  readonly upstream: readonly string[];
  /** Machines first: the first name of an address answers its reverse lookup. */
  readonly records: readonly DnsRecord[];
}

/** @returns undefined for a site without a `dns` section */
export function planDns(site: Site): DnsPlan | undefined {
  const { dns, hosts, neighbours = [], releases } = site;
  if (dns === undefined) return undefined;
  const domain = ownDomain(site.name, site.domain);
  const webApps = webRecords(site);
  const machines = hosts.map((host) => ({ ...host, address: homeAddress(host) ?? host.address }));
  const others = [...machines, ...neighbours, ...releases]
    .map(({ name, address = "" }) => ({ name: `${name}.${domain}`, addresses: [address] }))
    // A release's web app may have the same name as the release. Its record wins, since it can be
    // reached by no other name.
    .filter(({ name }) => !webApps.some((webApp) => webApp.name === name));
  return {
    servers: serversAmong(hosts, dns.hosts).map((host) => ({
      name: host.name,
      address: homeAddress(host)!,
      meshAddress: host.meshAddress,
    })),
    upstream: dns.upstream,
    records: [...others, ...webApps].filter(({ addresses }) => addresses.every(parseAddress)),
  };
}

function webRecords(site: Site): DnsRecord[] {
  const web = planWeb(site);
  if (web === undefined) return [];
  const near = webHostsAtHome(site).map((host) => homeAddress(host)!);
  const isVirtualIp = web.front === site.kubernetes?.address;
  const addresses = isVirtualIp || near.length === 0 ? [web.front] : near;
  return webAppHosts(site).map((name) => ({ name, addresses }));
}

/**
 * Traefik runs on the workers and serves web apps too, so visitors need no detour through a
 * balancer on the internet.
 */
function webHostsAtHome(site: Site): Host[] {
  const workers = withRole(site, "worker").filter((host) => !isTainted(host));
  const running = [withRole(site, "load-balancer"), workers].map((hosts) =>
    hosts.filter((host) => host.state === "present" && homeAddress(host) !== undefined),
  );
  return running.find(({ length }) => length > 0) ?? [];
}

/**
 * What the servers tell peers that may be away. Those may be in a network with the same addresses
 * as the home.
 */
export interface PeerDnsPlan {
  readonly peers: readonly RoamingPeer[];
  /** Hosts and web apps, with mesh addresses. */
  readonly records: readonly DnsRecord[];
  /** The peers' DNS servers, followed by their search domain. */
  readonly resolver: readonly string[];
}

/** @returns undefined for a site without a `dns` section, or without such peers */
export function planPeerDns(site: Site): PeerDnsPlan | undefined {
  const peers = site.peers.filter(({ behind }) => behind === undefined);
  if (site.dns === undefined || peers.length === 0) return undefined;
  const domain = ownDomain(site.name, site.domain);
  const inMesh = (hosts: readonly Host[]) => hosts.map(({ meshAddress }) => meshAddress);
  const proxies = [webHostsAtHome(site), webEntryHosts(site)];
  const addresses = inMesh(proxies.find(({ length }) => length > 0) ?? []);
  return {
    peers,
    records: [
      ...site.hosts.map((host) => ({ name: `${host.name}.${domain}`, addresses: inMesh([host]) })),
      ...webAppHosts(site).map((name) => ({ name, addresses })),
    ],
    resolver: [...inMesh(serversAmong(site.hosts, site.dns.hosts)), domain],
  };
}
