/** The lines of a Corefile without their comments. */
export function uncommentedLines(corefile: string): string[] {
  return corefile.split("\n").map((line) => line.replace(/(^|\s)#.*$/, ""));
}

/** The domains that CoreDNS forwards, and the servers that it forwards them to. */
export interface Forwarding {
  readonly domains: readonly string[];
  /** IP addresses. */
  readonly servers: readonly string[];
}

/** A server block. */
export function forwardingLines({ domains, servers }: Forwarding): string[] {
  const zones = domains.map((domain) => `${domain}:53`);
  return [`${zones.join(" ")} {`, "    cache 30", `    forward . ${servers.join(" ")}`, "}"];
}

/**
 * The servers that a Corefile forwards a domain's queries to: those of its own block, or else of
 * the root's.
 */
export function forwardedTo(corefile: string, domain: string): string[] {
  const forwarded = new Map<string, string[]>();
  let zones: string[] = [];
  let depth = 0;
  for (const line of uncommentedLines(corefile)) {
    const tokens = (line.match(/[^\s{}]+/g) ?? []).map((resolver) =>
      resolver.replace(/(?<!:):53$/, ""),
    );
    const [plugin, from, ...servers] = tokens;
    if (depth === 0) zones = tokens;
    else if (plugin === "forward" && (from === "." || from === domain))
      for (const zone of zones) forwarded.set(zone, forwarded.get(zone) ?? servers);
    depth += line.split("{").length - line.split("}").length;
  }
  return forwarded.get(domain) ?? forwarded.get(".") ?? [];
}
