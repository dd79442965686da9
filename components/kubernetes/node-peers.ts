/**
 * A short form for the hundreds of peers by which a NetworkPolicy admits the nodes. Previews and
 * the state have only that.
 */
import { isDeepStrictEqual } from "node:util";
import ipaddr from "ipaddr.js";
import { parse, stringify } from "yaml";
import { isMapping } from "../../inventory/is-mapping";
import { bits, parseNetwork } from "../../inventory/network";

/**
 * Stands for the nodes' own addresses in this pod network, and for every address outside it. The
 * API refuses it unless it is expanded.
 */
export interface NodePeers {
  readonly nodesAndAllOutside: string;
}

/** The YAML of an object as the API takes it. */
export function expandNodePeers(text: string): string {
  if (podNetworkIn(text) === undefined) return text;
  const expanded = mapLists(parse(text), (list) =>
    list.flatMap((item) => (isNodePeers(item) ? blocksOf(item) : [item])),
  );
  return stringify(expanded, { lineWidth: 0, aliasDuplicateObjects: false });
}

/**
 * A live object with the short form wherever it has all the peers that this stands for.
 * @param declared the object's YAML
 */
export function contractNodePeers(live: unknown, declared: string): unknown {
  const nodesAndAllOutside = podNetworkIn(declared);
  if (nodesAndAllOutside === undefined) return live;
  const blocks = blocksOf({ nodesAndAllOutside });
  return mapLists(live, (list) => {
    const start = list.findIndex((item) => isDeepStrictEqual(item, blocks[0]));
    const isComplete = isDeepStrictEqual(list.slice(start, start + blocks.length), blocks);
    return isComplete ? list.toSpliced(start, blocks.length, { nodesAndAllOutside }) : list;
  });
}

const podNetworkIn = (text: string) => /^ *- nodesAndAllOutside: "?([^"\n]+)/m.exec(text)?.[1];

const isNodePeers = (item: unknown): item is NodePeers =>
  isMapping(item) && "nodesAndAllOutside" in item;

function mapLists(value: unknown, map: (list: unknown[]) => unknown[]): unknown {
  if (Array.isArray(value)) return map(value.map((item) => mapLists(item, map)));
  if (!isMapping(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [key, mapLists(inner, map)]),
  );
}

/**
 * The sources of a node's own connections to pods: any of its addresses, and the first two of its
 * part of the pod network, which flannel's tunnel and the bridge have. Parts are handed out in
 * order, and which one a node gets is not known here.
 */
function blocksOf({ nodesAndAllOutside: podNetwork }: NodePeers) {
  const { address, prefix } = parseNetwork(podNetwork)!;
  const [partPrefix, everything] = address.kind() === "ipv6" ? [64, "::/0"] : [24, "0.0.0.0/0"];
  const parts = Array.from({ length: 2 ** Math.min(partPrefix - prefix, 8) }, (_, part) => {
    const bytes = address.toByteArray();
    bytes[partPrefix / 8 - 1]! += part;
    return { ipBlock: { cidr: `${ipaddr.fromByteArray(bytes).toString()}/${bits(address) - 1}` } };
  });
  return [{ ipBlock: { cidr: everything, except: [podNetwork] } }, ...parts];
}
