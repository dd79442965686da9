import { type Host, isNode, type RoamingPeer, type Site } from "../../inventory/site";
import { bracketed } from "../../provider/text";
import { endpointHostOf, hostsBehindEndpoint } from "./endpoint";
import { meshInterfaces } from "./live/names";
import type { Carrier } from "./schema";

/**
 * Bytes that the mesh adds to a packet if its outer packet is IPv6, the larger of the two cases.
 * WireGuard adds 40 IPv6, 8 UDP and 32 of its own. tinc adds the same at a link MTU of 1500 (40
 * IPv6, 8 UDP, 12 digest, and 4 sequence number and 14 Ethernet header, rounded up with the packet
 * to AES's blocks of 16), so the MTU is the same with either carrier. At other link MTUs, tinc may
 * exceed it over IPv6 by up to 14 bytes.
 */
const meshOverhead = 80;

/**
 * Seconds between keepalives, and between tinc's pings. Stateful firewalls and routers begin to
 * forget UDP connections after 30 seconds. The regular traffic also renews handshakes, so the age
 * of the last one shows whether the peer is there.
 */
export const keepaliveSeconds = 25;

/** A managed host or a roaming member. */
export interface MeshMember {
  readonly name: string;
  /** "10.66.0.11" */
  readonly meshAddress: string;
  /** Own address with the mesh's prefix length: "10.66.0.11/24". */
  readonly address: string;
  /** The route that others have to it: "10.66.0.11/32". */
  readonly route: string;
  /** The cluster's service network, on a node of an IPv6 cluster. @default absent */
  readonly services?: string;
  /**
   * Address or name at which others connect to it; "" for a roaming member, which always connects
   * first.
   */
  readonly reachableAt: string;
}

/** What one member knows about another. */
export interface KnownPeer {
  readonly peer: MeshMember;
  /** Address at which it connects to the peer, or "" if it waits for the peer to connect. */
  readonly connectTo: string;
  /** 0 disables them. */
  readonly keepaliveSeconds: number;
  /**
   * Neither can connect to the other, so the relay or the endpoint's host forwards their traffic.
   */
  readonly relayed: boolean;
  /**
   * WireGuard's allowed IPs for the peer, sorted: its own, and those of members that it relays to.
   * Empty if `relayed`: the two keep each other as peers, so that another router or relay changes
   * nothing but these, in any order.
   */
  readonly routes: readonly string[];
}

/** What one host knows about one other member. */
export interface MeshPair extends KnownPeer {
  readonly host: string;
}

export interface RoamingMember extends MeshMember {
  /** Every host. */
  readonly knows: readonly KnownPeer[];
}

export interface MeshPlan {
  /** One or both, the preferred one first. */
  readonly carriers: readonly Carrier[];
  /** Interface of the preferred carrier, for whatever binds to an interface. */
  readonly interfaceName: string;
  readonly network: string;
  /** UDP port of WireGuard. */
  readonly port: number;
  /** TCP and UDP port of tinc. */
  readonly tincPort: number;
  /** Bytes. */
  readonly mtu: number;
  /** Managed hosts, in name order. */
  readonly hosts: readonly MeshMember[];
  /**
   * The hosts that can answer, which are all that are not declared offline. A change of carrier
   * waits for them.
   */
  readonly answering: readonly MeshMember[];
  /** Members that are not managed hosts, in name order. */
  readonly roaming: readonly RoamingMember[];
  /** Every host with every other member. */
  readonly pairs: readonly MeshPair[];
  /**
   * Name of the host that forwards traffic between members that cannot connect to each other.
   * @default absent: not needed
   */
  readonly relay?: string;
}

/** A full mesh: every managed host knows every other member. */
export function planMesh(site: Site): MeshPlan {
  const { mesh } = site;
  const hosts = site.hosts.map((host) => placedHost(site, host));
  const peers = site.peers.map((peer) => placedPeer(site, peer));
  const relay = relayOf(site)?.name;
  return {
    carriers: mesh.carriers,
    interfaceName: interfaceOf(mesh.carriers[0]!),
    network: mesh.network,
    port: mesh.port,
    tincPort: mesh.tincPort,
    mtu: meshMtu(mesh.linkMtu),
    hosts: hosts.map(({ member }) => member),
    answering: hosts.filter(({ state }) => state === "present").map(({ member }) => member),
    roaming: peers.map((peer) => ({ ...peer.member, knows: knownPeers(peer, hosts, relay) })),
    pairs: hosts.flatMap((host) =>
      knownPeers(host, [...hosts, ...peers], relay).map((known) => ({
        host: host.member.name,
        ...known,
      })),
    ),
    ...(relay === undefined ? {} : { relay }),
  };
}

/**
 * The host that forwards traffic between members that cannot connect to each other. WireGuard needs
 * one, because it finds no detour by itself; tinc does.
 *
 * @returns undefined if no pair needs a relay, or no host could be it
 */
export function relayOf(site: Site): Host | undefined {
  const relays = relaysOf(site);
  const present = relays.filter(({ state }) => state === "present");
  // Peers could not connect to another host of that home.
  return present.find((host) => host === endpointHostOf(site)) ?? present[0] ?? relays[0];
}

/**
 * The hosts that could be the relay, whatever their state. All are prepared for it: if only the
 * relay were, that would have to be undone when it is declared offline, and then nothing can be
 * changed on it.
 */
export function relaysOf({ mesh, hosts, peers }: Site): readonly Host[] {
  if (!mesh.carriers.includes("wireguard")) return [];
  const hidden = hosts.filter(({ behind }) => behind !== undefined);
  const routers = new Set([...hidden, ...peers].map(({ behind }) => behind));
  if (hidden.length === 0 || routers.size === 1) return [];
  return hosts.filter(({ behind }) => behind === undefined);
}

/** A member, and the router that it is behind. */
interface Placed {
  readonly member: MeshMember;
  readonly behind: string | undefined;
  /** On the host that the router forwards to: the router's public name. */
  readonly endpoint?: string;
  /** On the other hosts behind that router: the name of that host. */
  readonly through?: string;
}

interface PlacedHost extends Placed {
  readonly state: Host["state"];
}

function placedHost(site: Site, host: Host): PlacedHost {
  const { mesh, kubernetes } = site;
  const { name, meshAddress, address, behind, state } = host;
  const member = memberOf(mesh, name, meshAddress, address);
  const services = kubernetes?.serviceNetwork ?? "";
  const routed = isNode(host) && services.includes(":") ? { services } : {};
  const forwardedTo = endpointHostOf(site);
  return {
    member: { ...member, ...routed },
    behind,
    state,
    ...(host === forwardedTo && { endpoint: mesh.endpoint!.address }),
    ...(hostsBehindEndpoint(site).includes(host) && { through: forwardedTo!.name }),
  };
}

function placedPeer({ mesh }: Site, { name, meshAddress, behind }: RoamingPeer): Placed {
  return { member: memberOf(mesh, name, meshAddress, ""), behind };
}

function memberOf(
  mesh: Site["mesh"],
  name: string,
  address: string,
  reachableAt: string,
): MeshMember {
  const prefix = mesh.network.split("/")[1]!;
  const route = `${address}/${address.includes(":") ? 128 : 32}`;
  return { name, meshAddress: address, address: `${address}/${prefix}`, route, reachableAt };
}

/** What a member knows about all the others. @param relay name of the relay */
function knownPeers(own: Placed, all: readonly Placed[], relay: string | undefined): KnownPeer[] {
  const others = all.filter((other) => other !== own);
  const forwarders = new Map(others.map((other) => [other, forwarderOf(own, other, relay)]));
  return others.map((other) => {
    const { member: peer } = other;
    const relayed = forwarders.get(other) !== undefined;
    const connectTo = relayed ? "" : addressFor(own, other, relay);
    const beyond = others.filter((candidate) => forwarders.get(candidate) === peer.name);
    return {
      peer,
      connectTo,
      // Only the side that connects can keep the path through its router open.
      keepaliveSeconds: connectTo === "" ? 0 : keepaliveSeconds,
      relayed,
      routes: [...(relayed ? [] : [other]), ...beyond].map(({ member }) => member.route).sort(),
    };
  });
}

/** Name of the host that forwards the traffic between two members; undefined if none does. */
function forwarderOf(left: Placed, right: Placed, relay: string | undefined): string | undefined {
  const host = mayBeAway(left) ? right : mayBeAway(right) ? left : undefined;
  if (host?.endpoint !== undefined) return undefined;
  return host?.through ?? (isApart(left, right) ? relay : undefined);
}

/** Where a member connects to another, or "" if it waits. */
function addressFor(own: Placed, other: Placed, relay: string | undefined): string {
  if (mayBeAway(own) && other.endpoint !== undefined) return other.endpoint;
  // Without a relay, a roaming member tries all hosts: it may be at home.
  const triesAll = isRoaming(own) && relay === undefined;
  return canConnect(own, other) || triesAll ? other.member.reachableAt : "";
}

function mayBeAway(placed: Placed): boolean {
  return isRoaming(placed) && placed.behind === undefined;
}

function isRoaming({ member }: Placed): boolean {
  return member.reachableAt === "";
}

function isApart(left: Placed, right: Placed): boolean {
  return !canConnect(left, right) && !canConnect(right, left);
}

/**
 * False for a peer that may be anywhere and a host behind a router, even if both are at home: the
 * host accepts the peer's packets over one path only, and cannot know where the peer currently is.
 */
function canConnect(own: Placed, other: Placed): boolean {
  return !isRoaming(other) && (other.behind ?? own.behind) === own.behind;
}

/** The interface of a carrier: "wg0", "tinc0". */
export function interfaceOf(carrier: Carrier): string {
  return meshInterfaces[carrier];
}

/** MTU of the mesh's interfaces in bytes. */
export function meshMtu(linkMtu: number): number {
  return linkMtu - meshOverhead;
}

/**
 * "address:port" as `wg` prints it, so that declared and live values can be compared; "" without an
 * address.
 */
export function endpoint(reachableAt: string, port: number): string {
  return reachableAt === "" ? "" : `${bracketed(reachableAt)}:${port}`;
}
