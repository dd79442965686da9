/**
 * Fences are networks in the capabilities of the nodes' client, which croft_fencing/caps.py writes.
 */
import { BlockList, isIPv6 } from "node:net";

type Caps = Readonly<Record<string, string>>;

const networksIn = (text = "") =>
  [...text.matchAll(/ network ([^,]+)/g)].map(([, network]) => network!);

const mapped = (caps: Caps, change: (text: string, daemon: string) => string): Caps =>
  Object.fromEntries(Object.entries(caps).map(([daemon, text]) => [daemon, change(text, daemon)]));

/** What is compared with the declaration. */
export const withoutFences = (live: Caps): Caps =>
  mapped(live, (text) => [...new Set(text.replace(/ network [^,]+/g, "").split(", "))].join(", "));

/** The declared capabilities, with the fences that the live ones have. */
export const withFencesOf = (live: Caps, declared: Caps): Caps =>
  mapped(declared, (grant, daemon) => {
    const grants = networksIn(live[daemon]).map((network) => `${grant} network ${network}`);
    return grants.join(", ") || grant;
  });

/** @param address of a host, in the mesh */
export function isBlocked(live: Caps | undefined, address: string): boolean {
  const family = isIPv6(address) ? "ipv6" : "ipv4";
  const networks = networksIn(live?.["mds"]).map((network) => network.split("/"));
  const allowed = new BlockList();
  for (const [first, bits] of networks) allowed.addSubnet(first!, Number(bits), family);
  return networks.length > 0 && !allowed.check(address, family);
}

/**
 * What the control planes need to fence a node. Listing the sessions of a metadata server takes all
 * rights on it. Whoever may change a client's capabilities can grant any, so this key is as
 * powerful as the administrator's.
 */
export function fencingCaps(filesystem: string): Caps {
  const onClient = (command: string) =>
    `allow command '${command}' with entity=client.${filesystem}`;
  return {
    mds: "allow *",
    mon: `allow r, allow command 'osd blocklist', ${onClient("auth get")}, ${onClient("auth caps")}`,
  };
}
