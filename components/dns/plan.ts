import { parseAddress } from "../../inventory/network";
import { type Host, type Site, withRole } from "../../inventory/site";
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
    // A release's web app may have the same name as the release. Its record wins, since it can be reached by no other name.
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
  const workers = withRole(site, "worker").filter(({ taints }) =>
    taints.every((taint) => taint.endsWith(":PreferNoSchedule")),
  );
  // Traefik runs on these and serves web apps too, so visitors at home need no detour through a balancer on the internet.
  const near = [withRole(site, "load-balancer"), workers]
    .map(runningAtHome)
    .find(({ length }) => length > 0);
  const isVirtualIp = web.front === site.kubernetes?.address;
  const addresses = isVirtualIp || near === undefined ? [web.front] : near;
  return webAppHosts(site).map((name) => ({ name, addresses }));
}

function runningAtHome(hosts: readonly Host[]): string[] {
  return hosts.filter(({ state }) => state === "present").flatMap((it) => homeAddress(it) ?? []);
}
