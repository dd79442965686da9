/** Which packets a block drops. */
export type Blocked = "ssh" | "all";

/** A host's only interface to the other hosts. */
const INTERFACE = "eth0";
const TABLE = "inet croft_fault";

/**
 * Removes all fault rules. The table is added first, since deleting a table that does not exist
 * fails.
 */
export const RENDERED_NOTHING = `add table ${TABLE}\ndelete table ${TABLE}\n`;

/** Rules of a blocked host, for `nft -f`. */
export function renderBlock(what: Blocked): string {
  return what === "ssh"
    ? table([`iifname "${INTERFACE}" tcp dport 22 drop`], [])
    : table([`iifname "${INTERFACE}" drop`], [`oifname "${INTERFACE}" drop`]);
}

/** Rules that cut a host off from these addresses. */
export function renderPartition(addresses: readonly string[]): string {
  const set = `{ ${addresses.join(", ")} }`;
  return table([`ip saddr ${set} drop`], [`ip daddr ${set} drop`]);
}

/**
 * Uses the first hook for incoming and the last for outgoing packets, so that no rule of kube-proxy
 * or a firewall comes between these and the network. nft loads the file as one transaction, so
 * packets never see half of it.
 */
function table(incoming: readonly string[], outgoing: readonly string[]): string {
  const chain = (name: string, hook: string, rules: readonly string[]) => [
    `  chain ${name} {`,
    `    type filter hook ${hook}; policy accept;`,
    ...rules.map((rule) => `    ${rule}`),
    "  }",
  ];
  return [
    RENDERED_NOTHING.trimEnd(),
    `table ${TABLE} {`,
    ...chain("incoming", "prerouting priority -400", incoming),
    ...chain("outgoing", "postrouting priority 400", outgoing),
    "}",
    "",
  ].join("\n");
}
