import { parseAddress } from "./network";

/** Consecutive IPv4 addresses that differ only in their last octet. */
export interface AddressRange {
  /** "192.168.1" */
  readonly stem: string;
  readonly addresses: readonly string[];
}

/** The first three octets of an IPv4 address; undefined for anything else. */
export function stemOf(text = ""): string | undefined {
  return parseAddress(text)?.kind() === "ipv4" ? text.replace(/\.\d+$/, "") : undefined;
}

/**
 * Parses "192.168.1.240-192.168.1.250" or a single address. Addresses that end in 0 or 255 are not
 * host addresses.
 */
export function parseRange(text: string): AddressRange | undefined {
  const [first = "", last = first, ...rest] = text.split(/ ?- ?/);
  const stem = stemOf(first);
  if (stem === undefined || stem !== stemOf(last) || rest.length > 0) return undefined;
  const lastOctet = (address: string) => Number(address.slice(stem.length + 1));
  const [low, high] = [lastOctet(first), lastOctet(last)];
  if (low < 1 || high > 254 || low > high) return undefined;
  const addresses = Array.from({ length: high - low + 1 }, (_, n) => `${stem}.${low + n}`);
  return { stem, addresses };
}

/** All addresses of these ranges, each once. */
export function addressesIn(ranges: readonly (string | undefined)[]): string[] {
  return [...new Set(ranges.flatMap((range) => parseRange(range ?? "")?.addresses ?? []))];
}
