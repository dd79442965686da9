/** What both a peer's file and the live interface contain. */
export interface PeerSettings {
  /** Base64 of 32 bytes. */
  readonly publicKey: string;
  /** "address:port", IPv6 in brackets; "" for a peer that contacts us first. */
  readonly endpoint: string;
  /** CIDRs routed to the peer, sorted; none if another peer relays its traffic. */
  readonly allowedIps: readonly string[];
  /** 0 is off. */
  readonly keepaliveSeconds: number;
}

/**
 * /etc/wireguard/<interface>.d/<peer>.conf, in the format of `wg addconf`.
 * @see wg(8), CONFIGURATION FILE FORMAT
 */
export function renderPeerFile(peer: PeerSettings): string {
  return [
    "[Peer]",
    `PublicKey = ${peer.publicKey}`,
    ...(peer.endpoint === "" ? [] : [`Endpoint = ${peer.endpoint}`]),
    ...(peer.allowedIps.length === 0 ? [] : [`AllowedIPs = ${peer.allowedIps.join(", ")}`]),
    ...(peer.keepaliveSeconds === 0 ? [] : [`PersistentKeepalive = ${peer.keepaliveSeconds}`]),
    "",
  ].join("\n");
}

/** The key of each peer in a file's text, as `peer_keys` finds them. */
export function keysIn(text: string): string[] {
  return text
    .split("\n")
    .map((row) => row.replace(/\s|#.*/g, ""))
    .filter((row) => /^publickey=/i.test(row))
    .map((row) => row.slice("publickey=".length));
}

const line = /^(PublicKey|Endpoint|AllowedIPs|PersistentKeepalive)\s*=\s*(.*?)\s*$/i;

/**
 * Parses a peer's file; undefined if it has a line that `wg addconf` would refuse or that Croft
 * never writes, or a second line of the same kind, which may belong to another peer.
 */
export function parsePeerFile(text: string): PeerSettings | undefined {
  const values: Record<string, string> = {};
  for (const raw of text.split("\n")) {
    const content = raw.replace(/#.*/, "").trim();
    if (content === "" || content === "[Peer]") continue;
    const match = line.exec(content);
    const name = match?.[1]!.toLowerCase();
    if (name === undefined || name in values) return undefined;
    values[name] = match![2]!;
  }
  return {
    publicKey: values["publickey"] ?? "",
    endpoint: values["endpoint"] ?? "",
    allowedIps: splitAllowedIps(values["allowedips"] ?? ""),
    keepaliveSeconds: Number(values["persistentkeepalive"] ?? 0) || 0,
  };
}

/** Sorted, since WireGuard does not keep their order. */
export function splitAllowedIps(text: string): string[] {
  return text
    .split(",")
    .map((cidr) => cidr.trim())
    .filter((cidr) => cidr !== "")
    .sort();
}
