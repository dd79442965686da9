import { networkOf, parseAddress } from "../../inventory/network";
import type { Site } from "../../inventory/site";

/** @see RFC 1918, RFC 4193 */
const privateNetworks = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7"];

/** Networks whose clients are not from the internet. */
export function homeNetworks({ hosts, mesh, web }: Site): string[] {
  // With IPv6, a home has public addresses.
  const links = hosts
    .filter(({ facing, address }) => facing === "home" && parseAddress(address)?.kind() === "ipv6")
    .map(({ address }) => networkOf(`${address}/64`)!);
  return [...new Set([...privateNetworks, mesh.network, ...links, ...(web?.homeNetworks ?? [])])];
}
