import { artifactFaults, type ArtifactSources } from "#artifacts/resolve";
import { bits, canonicalNetwork, contains, parseAddress, parseNetwork } from "#inventory/network";
import { isNode, type Site } from "#inventory/site";
import { exposedPorts, servicesAtAddress } from "../ports/exposed-ports";
import { portsLeftOut } from "../ports/logins";
import type { ComponentFault } from "../../common/refuse";
import { isIsolatedChart, isLabelledChart } from "../../releases/charts/isolation";
import { chartLabel } from "../../releases/charts/post-render";
import { type ContainerPort, releaseLabel } from "../../releases/containers/containers";
import { enforcer } from "../../kubernetes/policy-enforcer";
import { isReleaseName } from "../../releases/schema/network-policy";
import type { Release } from "../../releases/schema";
import { homeNetworks } from "../../host/home-networks";
import { admittedEndpoints, type Endpoint, endpointsClosedByPolicy } from "./host-ports";
import { isPublicRelease } from "./public-release";

/** The pods of a release. */
export type ReleasePods = { readonly namespace: string } & (
  | { readonly release: string }
  | {
      /**
       * Hooks and operators get no label from Croft, so they are those of its namespace that belong
       * to none of these releases.
       */
      readonly others: readonly string[];
    }
);

/** Who may connect to a release, and what it may connect to. */
export interface PolicyPlan {
  readonly release: string;
  readonly namespace: string;
  /** The labels of its pods. None for a chart that has its namespace to itself. */
  readonly labels: Readonly<Record<string, string>>;
  /** Its pods with `network: host`, to which no policy applies. */
  readonly hostPods: readonly string[];
  /** May connect on any port. The release itself comes first. */
  readonly clients: readonly ReleasePods[];
  /** Whether Traefik may. */
  readonly fromTraefik: boolean;
  /**
   * Whether the nodes may, because a client runs in its node's network, or because it is a chart.
   * The API server calls a chart's webhooks, which its pods may register only once they run, and
   * its NodePort and LoadBalancer Services pass through a node.
   */
  readonly fromNodes: boolean;
  /**
   * Ports that the nodes may connect to, since the API server passes on the scrapes.
   * @default absent: none
   */
  readonly metricsPorts?: readonly number[];
  /** Ports that everybody may connect to, by pod. */
  readonly exposed: Readonly<Record<string, readonly ContainerPort[]>>;
  /** @default absent: it is private, or has `toHome`, and may connect to anything */
  readonly egress?: EgressPlan;
  /**
   * For one without `egress`, the TCP ports that it may not connect to, by CIDR.
   * @default absent: none
   */
  readonly closedPorts?: Readonly<Record<string, readonly number[]>>;
}

/** What a public release may connect to, besides the cluster's DNS. */
export interface EgressPlan {
  /** The release itself comes first. */
  readonly releases: readonly ReleasePods[];
  /** CIDR. Everything outside them is the internet. */
  readonly closed: readonly string[];
  /** CIDR, from `to`. */
  readonly networks: readonly string[];
  /**
   * The addresses at which the web apps are served, CIDR.
   * @default absent: it may not connect to them
   */
  readonly webApps?: readonly string[];
  /**
   * The ports of monitoring, whose address is a CIDR. @default absent: it may not connect to them
   */
  readonly endpoints?: readonly Endpoint[];
  /**
   * Whether it may connect to Traefik's entry point for the tunnel.
   * @default absent: it is not the connector
   */
  readonly toTunnel?: true;
}

/** One for each isolated release. */
export function planPolicies(site: Site): PolicyPlan[] {
  return site.releases
    .filter((release) => isIsolated(site, release))
    .map((release) => planPolicy(site, release));
}

export function isIsolated(site: Site, release: Release): boolean {
  const { networkPolicies = false } = site.kubernetes ?? {};
  return release.programs
    ? networkPolicies &&
        release.programs.some(({ name, pod, hostNetwork }) => name === pod && !hostNetwork)
    : isIsolatedChart(site, release);
}

const usesHostNetwork = (release: Release) =>
  hostPodsOf(release).length > 0 || release.rendering?.facts?.usesHostNetwork === true;

function planPolicy(site: Site, release: Release): PolicyPlan {
  const { name, namespace, networkPolicy: { from = [], toHome = false } = {} } = release;
  const clients = [release, ...named(site, from)];
  const metricsPorts = (release.programs ?? []).flatMap(({ metrics }) => metrics?.port ?? []);
  const isConfined = !toHome && isPublicRelease(site.web, name, release, release.pages);
  return {
    release: name,
    namespace,
    labels: labelsOf(site, release),
    hostPods: hostPodsOf(release),
    clients: clients.map((client) => podsOf(site, client)),
    fromTraefik: site.web !== undefined,
    fromNodes: !release.programs || clients.some(usesHostNetwork),
    ...(metricsPorts.length > 0 && { metricsPorts }),
    exposed: exposedOf(site, release),
    ...(isConfined ? { egress: planEgress(site, release) } : planClosedPorts(site, release)),
  };
}

function labelsOf(site: Site, release: Release): PolicyPlan["labels"] {
  if (release.programs) return { [releaseLabel]: release.name };
  return isLabelledChart(site, release) ? { [chartLabel]: release.name } : {};
}

/**
 * Pods have addresses of one family. A host's address may also be a name, which no policy can hold.
 */
function isForPods({ kubernetes }: Site, network: string): boolean {
  const familyOf = (cidr: string) => parseNetwork(cidr)?.address.kind();
  return familyOf(network) === familyOf(kubernetes!.podNetwork);
}

const asBlocks = (site: Site, endpoints: readonly Endpoint[]): Endpoint[] =>
  endpoints
    .map(({ address, port }) => ({ address: asNetwork(address), port }))
    .filter(({ address }) => isForPods(site, address));

function planClosedPorts(site: Site, { name }: Release): Pick<PolicyPlan, "closedPorts"> {
  const endpoints = asBlocks(site, endpointsClosedByPolicy(site, name));
  if (endpoints.length === 0) return {};
  const closedPorts: Record<string, number[]> = {};
  for (const { address, port } of endpoints)
    // Each node has addresses in the pod network too.
    for (const block of [address, site.kubernetes!.podNetwork])
      closedPorts[block] = [...new Set([...(closedPorts[block] ?? []), port])].sort(
        (a, b) => a - b,
      );
  return { closedPorts };
}

/** In name order, so that reordering the inventory changes nothing. */
function named({ releases }: Site, names: readonly string[]): Release[] {
  return sorted(names).map((name) => releases.find((release) => release.name === name)!);
}

const sorted = (texts: readonly string[]) => [...new Set(texts)].sort();

const hostPodsOf = ({ programs = [] }: Release) =>
  programs.filter(({ hostNetwork }) => hostNetwork).map(({ pod }) => pod);

function podsOf({ releases }: Site, { name, namespace, programs }: Release): ReleasePods {
  if (programs !== undefined) return { namespace, release: name };
  const others = releases.filter((other) => other.namespace === namespace && other.name !== name);
  return { namespace, others: sorted(others.map((other) => other.name)) };
}

function exposedOf(site: Site, release: Release): PolicyPlan["exposed"] {
  const { name, address, programs = [] } = release;
  const atAddress = address === undefined ? [] : servicesAtAddress(name, release);
  const exposed: Record<string, ContainerPort[]> = {};
  for (const { name: container, pod, ports } of programs) {
    const isExposed = ({ port, protocol }: ContainerPort) =>
      protocol === "TCP" &&
      exposedPorts(name, release).some(
        (candidate) => candidate.service === container && candidate.servicePort === port,
      );
    const leftOut = portsLeftOut(site, release, container);
    const isAtAddress = ({ port, protocol }: ContainerPort) =>
      atAddress.includes(container) && (protocol !== "TCP" || !leftOut.includes(port));
    const open = ports.filter((port) => isAtAddress(port) || isExposed(port));
    if (open.length > 0 && !hostPodsOf(release).includes(pod)) (exposed[pod] ??= []).push(...open);
  }
  return exposed;
}

/**
 * Carrier-grade NAT, which VPNs use too, and link-local addresses.
 * @see RFC 6598, RFC 3927, RFC 4291
 */
const otherLocalNetworks = ["100.64.0.0/10", "169.254.0.0/16", "fe80::/10"];

function planEgress(site: Site, release: Release): EgressPlan {
  const { to = [], toWebApps = false } = release.networkPolicy ?? {};
  const { podNetwork, serviceNetwork, address: virtualIp } = site.kubernetes!;
  const servers = site.releases
    .filter(({ networkPolicy }) => networkPolicy?.from?.includes(release.name))
    .map(({ name }) => name);
  const releases = [release, ...named(site, [...servers, ...to.filter(isReleaseName)])];
  const endpoints = asBlocks(site, admittedEndpoints(site, release.name));
  const blocks = (written: readonly string[]) =>
    sorted(written.map(asNetwork).filter((network) => isForPods(site, network)));
  const local = [...homeNetworks(site), ...otherLocalNetworks, podNetwork, serviceNetwork];
  const addresses = site.hosts.map(({ address }) => address);
  // A rented server has a public address. One that is in a local network would only make the policy
  // change with the hosts.
  const closed = blocks([...local, ...addresses.filter((address) => !isInAny(local, address))]);
  const entrances = site.hosts
    .filter(({ roles }) => roles.includes("load-balancer") || roles.includes("worker"))
    .flatMap(({ address, meshAddress }) => [address, meshAddress]);
  return {
    releases: releases.map((other) => podsOf(site, other)),
    closed,
    networks: blocks(to),
    ...(endpoints.length > 0 && { endpoints }),
    ...(toWebApps && site.web && { webApps: blocks([...entrances, virtualIp ?? []].flat()) }),
    ...(site.web?.tunnel === release.name && { toTunnel: true }),
  };
}

/** "192.168.1.5/32" for an address; anything else stays as it is. */
function asNetwork(written: string): string {
  const address = parseAddress(written);
  if (address) return `${address.toString()}/${bits(address)}`;
  return parseNetwork(written) ? canonicalNetwork(written) : written;
}

function isInAny(networks: readonly string[], written: string): boolean {
  const address = parseAddress(written);
  return (
    address !== undefined && networks.some((network) => contains(parseNetwork(network)!, address))
  );
}

/** None for a site without `kubernetes.networkPolicies`. */
export function enforcerArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  if (!site.kubernetes?.networkPolicies) return [];
  const architectures = new Set(site.hosts.filter(isNode).map(({ architecture }) => architecture));
  return artifactFaults(
    sources,
    [...architectures].map((architecture) => ({ name: enforcer.name, architecture })),
  );
}
