import ipaddr from "ipaddr.js";

export type Address = ipaddr.IPv4 | ipaddr.IPv6;

export interface Network {
  /** First address of the network. */
  readonly address: Address;
  /** Length of the prefix in bits. */
  readonly prefix: number;
}

/**
 * Accepts only four decimal parts, or IPv6 without a zone. Parsers disagree about lenient forms
 * ("10.1", "010.0.0.1").
 */
export function parseAddress(text: string): Address | undefined {
  if (ipaddr.IPv4.isValidFourPartDecimal(text)) return ipaddr.IPv4.parse(text);
  if (text.includes(":") && !text.includes("%") && ipaddr.IPv6.isValid(text)) {
    return ipaddr.IPv6.parse(text);
  }
  return undefined;
}

/**
 * Parses "10.66.0.0/24". An address with host bits set is refused; `networkOf` gives the network
 * that was probably meant.
 */
export function parseNetwork(text: string): Network | undefined {
  const parsed = parseCidr(text);
  return parsed && first(parsed).toString() === parsed.address.toString() ? parsed : undefined;
}

/** The network that an address with a prefix lies in: "10.66.0.1/24" gives "10.66.0.0/24". */
export function networkOf(text: string): string | undefined {
  const parsed = parseCidr(text);
  return parsed && `${first(parsed).toString()}/${parsed.prefix}`;
}

function parseCidr(text: string): Network | undefined {
  const [addressText, prefixText, ...rest] = text.split("/");
  const address = parseAddress(addressText ?? "");
  if (address === undefined || rest.length > 0 || !/^(0|[1-9]\d{0,2})$/.test(prefixText ?? "")) {
    return undefined;
  }
  const prefix = Number(prefixText);
  return prefix <= bits(address) ? { address, prefix } : undefined;
}

/** 32 or 128. */
export function bits(address: Address): number {
  return address.kind() === "ipv4" ? 32 : 128;
}

function first({ address, prefix }: Network): Address {
  const bytes = address.toByteArray().map((byte, index) => {
    const kept = Math.min(Math.max(prefix - index * 8, 0), 8);
    return byte & (0xff << (8 - kept)) & 0xff;
  });
  return ipaddr.fromByteArray(bytes);
}

/** The address after this one. */
export function nextAddress(address: Address): Address {
  const bytes = address.toByteArray();
  const last = bytes.findLastIndex((byte) => byte < 0xff);
  return ipaddr.fromByteArray(bytes.map((byte, at) => (at < last ? byte : (byte + 1) & 0xff)));
}

/** The address whose host bits are all ones: IPv4's broadcast address. */
export function lastAddress({ address, prefix }: Network): Address {
  const bytes = address.toByteArray().map((byte, index) => {
    const kept = Math.min(Math.max(prefix - index * 8, 0), 8);
    return byte | (0xff >> kept);
  });
  return ipaddr.fromByteArray(bytes);
}

export function contains(network: Network, address: Address): boolean {
  if (network.address.kind() !== address.kind()) return false;
  return first({ address, prefix: network.prefix }).toString() === network.address.toString();
}

export function overlap(network: Network, other: Network): boolean {
  return contains(network, other.address) || contains(other, network.address);
}

/** The normalised form of an address, for comparison: lower case, and the shortest form of IPv6. */
export function canonical(text: string): string {
  return parseAddress(text)?.toString() ?? text.toLowerCase();
}

/** The same for a network: "FD66:0::/64" gives "fd66::/64". */
export function canonicalNetwork(text: string): string {
  const [address = "", prefix] = text.split("/");
  return `${canonical(address)}/${prefix}`;
}

const special = (
  [
    ["0.0.0.0/8", "reserved addresses"],
    ["127.0.0.0/8", "loopback addresses"],
    ["169.254.0.0/16", "link-local addresses"],
    ["224.0.0.0/4", "multicast addresses"],
    ["240.0.0.0/4", "reserved addresses"],
    ["::/127", "loopback addresses"],
    ["::ffff:0:0/96", "IPv4-mapped addresses"],
    ["fe80::/10", "link-local addresses"],
    ["ff00::/8", "multicast addresses"],
  ] as const
).map(([text, what]) => ({ text, what, network: parseNetwork(text)! }));

/**
 * The range of special addresses that a network overlaps: "127.0.0.0/8 (loopback addresses)".
 * @see RFC 6890
 */
export function specialRange(network: Network): string | undefined {
  const found = special.find((range) => overlap(range.network, network));
  return found && `${found.text} (${found.what})`;
}

/** IPv4 networks that are not routed on the internet. @see RFC 1918, RFC 6598, RFC 2544 */
const unrouted = [
  "10.0.0.0/8",
  "172.16.0.0/12",
  "192.168.0.0/16",
  "100.64.0.0/10",
  "198.18.0.0/15",
].map((text) => parseNetwork(text)!);

/** Whether a site may use the whole network for itself. With IPv6, it may own public ones. */
export function isOwn(network: Network): boolean {
  return network.address.kind() === "ipv6"
    ? specialRange(network) === undefined
    : unrouted.some((all) => network.prefix >= all.prefix && contains(all, network.address));
}

/** `specialRange` of a single address; undefined for a name. */
export function specialRangeOf(text: string): string | undefined {
  const address = parseAddress(text);
  return address && specialRange({ address, prefix: bits(address) });
}

/**
 * Whether it is a public IPv4 address. An IPv6 address proves nothing: home networks have public
 * ones too, behind the router's firewall.
 */
export function isPublic(text: string): boolean {
  const address = parseAddress(text);
  return address?.kind() === "ipv4" && address.range() === "unicast";
}

/** Whether it is an IPv4 address that only its own network can connect to. @see RFC 1918 */
export function isPrivate(text: string): boolean {
  return parseAddress(text)?.range() === "private";
}

/**
 * Whether this is a customary loopback address or name. The rest of 127.0.0.0/8 is
 * never written by mistake: it distinguishes hosts that are simulated on one machine.
 */
export function isLoopback(text: string): boolean {
  const address = parseAddress(text);
  return address === undefined
    ? /^(localhost[46]?(\.localdomain[46]?)?|ip6-(localhost|loopback))$|\.localhost$/i.test(text)
    : text.startsWith("127.0.") || address.toString() === "::1";
}
