/** The lines of a Corefile without their comments. */
export function linesOf(corefile: string): string[] {
  return corefile.split("\n").map((line) => line.replace(/(^|\s)#.*$/, ""));
}

/** What CoreDNS passes on, and to whom. */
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

/** The servers that a Corefile asks for the names of a domain: those of its own block, or else of the root's. */
export function forwardedTo(corefile: string, domain: string): string[] {
  const asked = new Map<string, string[]>();
  let zones: string[] = [];
  let depth = 0;
  for (const line of linesOf(corefile)) {
    const words = (line.match(/[^\s{}]+/g) ?? []).map((it) => it.replace(/(?<!:):53$/, ""));
    const [plugin, from, ...servers] = words;
    if (depth === 0) zones = words;
    else if (plugin === "forward" && (from === "." || from === domain))
      for (const zone of zones) asked.set(zone, asked.get(zone) ?? servers);
    depth += line.split("{").length - line.split("}").length;
  }
  return asked.get(domain) ?? asked.get(".") ?? [];
}
