import { artifactFaults, type ArtifactSources } from "#artifacts/resolve";
import { addressesIn, stemOf } from "#inventory/address-range";
import { type Host, isNode, type Site } from "#inventory/site";
import { virtualIpHosts } from "../../loadbalancer/virtual-ip-hosts";
import type { ComponentFault } from "../../common/refuse";

/** Host ports of MetalLB's speakers: for memberlist, and for the kubelet's readiness probe. */
export const speakerPorts = { members: 7946, health: 17472 } as const;

export interface AddressesPlan {
  /** Addresses that releases name. No other Service gets one of them by chance. */
  readonly named: readonly string[];
  /** The rest, for any Service of type LoadBalancer. */
  readonly free: readonly string[];
  /** Names of the nodes that announce none. */
  readonly away: readonly string[];
}

type Placed = Pick<Host, "roles" | "facing"> & Partial<Pick<Host, "address" | "behind">>;

/**
 * The nodes on the same subnet as the addresses. A node whose `address` is a hostname is assumed to
 * be on it. Two homes can use the same subnet; then the one with more nodes is chosen.
 * @param stem "192.168.1"
 */
export function announcers<Some extends Placed>(hosts: readonly Some[], stem: string): Some[] {
  const near = hosts.filter(
    (host) => isNode(host) && host.facing === "home" && (stemOf(host.address) ?? stem) === stem,
  );
  const homes = near.map(({ behind }) => near.filter((host) => host.behind === behind));
  const sure = (home: Some[]) => home.filter(({ address }) => stemOf(address) === stem).length;
  return homes.sort((a, b) => sure(b) - sure(a) || b.length - a.length)[0] ?? [];
}

/** @returns undefined for a site without `kubernetes.serviceAddresses` */
export function planAddresses(site: Site): AddressesPlan | undefined {
  const all = addressesIn(site.kubernetes?.serviceAddresses ?? []);
  if (all.length === 0) return undefined;
  const named = all.filter((candidate) =>
    site.releases.some(({ address }) => address === candidate),
  );
  const atHome = announcers(site.hosts, stemOf(all[0])!);
  return {
    named,
    free: all.filter((address) => !named.includes(address)),
    away: site.hosts
      .filter((host) => isNode(host) && !atHome.includes(host))
      .map(({ name }) => name),
  };
}

/**
 * The virtual IP and the service addresses, those in use first, and the hosts that may answer ARP
 * for any of them.
 */
export function sharedAddressesOf(site: Site): { addresses: string[]; hosts: Host[] } {
  const virtual = site.kubernetes?.address;
  const plan = planAddresses(site);
  const virtualHosts = virtual === undefined ? [] : virtualIpHosts(site.hosts);
  const announces = (host: Host) =>
    plan !== undefined && isNode(host) && !plan.away.includes(host.name);
  return {
    addresses: [virtual ?? [], plan?.named ?? [], plan?.free ?? []].flat(),
    hosts: site.hosts.filter((host) => virtualHosts.includes(host) || announces(host)),
  };
}

/** None for a site without `kubernetes.serviceAddresses`. */
export function addressesArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  if (site.kubernetes?.serviceAddresses === undefined) return [];
  const architectures = new Set(site.hosts.filter(isNode).map(({ architecture }) => architecture));
  return artifactFaults(
    sources,
    [...architectures].flatMap((architecture) =>
      ["metallb-controller", "metallb-speaker"].map((name) => ({ name, architecture })),
    ),
  );
}
