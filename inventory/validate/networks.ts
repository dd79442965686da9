import type { Draft } from "../draft";
import type { Finding, Path } from "../fault";
import {
  bits,
  contains,
  isOwn,
  type Network,
  networkOf,
  overlap,
  parseAddress,
  parseNetwork,
  specialRange,
} from "../network";
import type { InventoryLayer } from "./contract";

interface Named {
  readonly path: Path;
  readonly label: string;
  readonly text: string;
  readonly network: Network;
  /** Empty if it has no default. */
  readonly usual: string;
}

/**
 * The mesh, pod and service networks are separate from each other and from the local
 * network, of one address family, and large enough.
 */
export function networkFindings(draft: Draft, layers: readonly InventoryLayer[]): Finding[] {
  const named = namedNetworks(draft, layers);
  const networks = validNetworks(draft, layers);
  return [
    ...special(named),
    ...foreign(named),
    ...overlaps(networks),
    ...families(networks),
    ...localAddresses(draft, networks),
    ...sizeFindings(draft, networks),
  ];
}

/**
 * The networks that a site may use. Further faults of the others would only follow from that one.
 */
function validNetworks(draft: Draft, layers: readonly InventoryLayer[]): Named[] {
  return namedNetworks(draft, layers).filter(({ network }) => isOwn(network));
}

/** Which network contains an address: the mesh, pod or service network. */
export function networkAround(
  draft: Draft,
  layers: readonly InventoryLayer[],
  text: string,
): Named | undefined {
  const address = parseAddress(text);
  return address && validNetworks(draft, layers).find(({ network }) => contains(network, address));
}

function special(networks: readonly Named[]): Finding[] {
  return networks.flatMap(({ path, text, network, usual }) => {
    const range = specialRange(network);
    const example =
      network.address.kind() === "ipv4" ? `like ${usual || "10.66.0.0/24"}` : "inside fd00::/8";
    const reason = `${text} overlaps ${range}; write a private network ${example}`;
    return range === undefined ? [] : [{ path, reason }];
  });
}

function foreign(networks: readonly Named[]): Finding[] {
  return networks
    .filter(({ network }) => !isOwn(network) && specialRange(network) === undefined)
    .map(({ path, text }) => ({
      path,
      reason:
        `${text} is not private, so hosts could no longer reach that part of the internet; write a network inside ` +
        "10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16",
    }));
}

function namedNetworks(draft: Draft, layers: readonly InventoryLayer[]): Named[] {
  const own = layers.flatMap((layer) => layer.networks?.(draft) ?? []);
  return own.flatMap(({ path, label, written, usual = "" }) => {
    const network = draft.isRefused(path) ? undefined : parseNetwork(written ?? usual);
    // Otherwise, the user would look for a value that is not in the file.
    const text = written ?? `${usual} (the default)`;
    return network === undefined ? [] : [{ path, label, text, network, usual }];
  });
}

function overlaps(networks: readonly Named[]): Finding[] {
  return networks.flatMap((network, index) =>
    networks
      .slice(0, index)
      .filter((other) => overlap(network.network, other.network))
      .map((other) => ({
        path: network.path,
        reason: `${network.text} overlaps ${other.label} ${other.text}; write a separate network`,
      })),
  );
}

function families(networks: readonly Named[]): Finding[] {
  const [first, ...others] = networks;
  return others
    .filter((other) => other.network.address.kind() !== first?.network.address.kind())
    .map((other) => ({
      path: other.path,
      reason: `${other.text} is not the same IP version as ${first?.label} ${first?.text}; write an ${other.network.address.kind() === "ipv4" ? "IPv6" : "IPv4"} network here too`,
    }));
}

/**
 * If one host's address is in a network, the address is probably wrong; if several are, the network
 * is.
 */
function localAddresses({ hosts }: Draft, networks: readonly Named[]): Finding[] {
  return networks.flatMap(({ path, label, text, network }): Finding[] => {
    const [first, ...others] = hosts.filter((host) => {
      const address = parseAddress(host.address ?? "");
      return address !== undefined && contains(network, address);
    });
    if (first === undefined) return [];
    if (others.length > 0) {
      const reason =
        `${text} contains the addresses of hosts.${first.name} and ${others.length} more, so packets to them would be misrouted; ` +
        "write one outside the local network";
      return [{ path, reason }];
    }
    const reason =
      `${first.address} is in ${label} ${text}, so packets to it would be misrouted; write its address on the local ` +
      `network, or another ${path.join(".")}${path[0] === "mesh" ? " with mesh addresses in it" : ""}`;
    return [{ path: ["hosts", first.name, "address"], reason }];
  });
}

/** In bits. kubeadm needs ten addresses for services: the tenth is the DNS server's. */
const smallestServices = 4;

/**
 * Limits of kubeadm and the API server. Each node takes a /24 of the pod network, for IPv6 a /64
 * (node-cidr-mask-size).
 */
function sizeFindings({ hosts, rolesKnown }: Draft, networks: readonly Named[]): Finding[] {
  const nodes = hosts.filter(
    ({ roles }) => roles.includes("worker") || roles.includes("control-plane"),
  ).length;
  return networks.flatMap(({ path, text, network: { address, prefix } }): Finding[] => {
    const all = bits(address);
    const finding = (reason: string) => [{ path, reason }];
    const like = (length: number) =>
      `${length}, like ${networkOf(`${address.toString()}/${length}`)}`;
    const longest = (length: number) => `write a prefix length of at most ${like(length)}`;
    const shortest = (length: number) => `write a prefix length of at least ${like(length)}`;
    if (path[1] === "serviceNetwork") {
      if (all - prefix > 20)
        return finding(`${text} is larger than the API server accepts; ${shortest(all - 20)}`);
      if (all - prefix < smallestServices)
        return finding(
          `${text} is smaller than kubeadm accepts; ${longest(all - smallestServices)}`,
        );
    }
    if (path[1] !== "podNetwork") return [];
    const nodePrefix = all === 32 ? 24 : 64;
    if (nodePrefix - prefix > 16)
      return finding(`${text} is larger than kubeadm accepts; ${shortest(nodePrefix - 16)}`);
    const fits = prefix > nodePrefix ? 0 : 2 ** (nodePrefix - prefix);
    if (!rolesKnown || (fits >= nodes && fits > 0)) return [];
    const needed = nodePrefix - Math.ceil(Math.log2(Math.max(nodes, 1)));
    return finding(
      `${text} has room for ${fits} node${fits === 1 ? "" : "s"}, not ${nodes}; ${longest(needed)}`,
    );
  });
}
