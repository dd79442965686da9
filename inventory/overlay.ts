import type { Path } from "./fault";
import { isMapping } from "./is-mapping";
import { type Position, positionKey, type Source } from "./source";

/**
 * Merges an overlay over an inventory. Mappings are merged key by key. Everything else, including
 * lists, is replaced together with its position, so that a fault in it names the overlay's file.
 *
 * Entries for hosts that the inventory does not have are ignored: an overlay says how machines are
 * reached, and it may know more machines than this inventory uses.
 */
export function overlaid(inventory: Source, overlay: Source): Source {
  const positions = new Map(inventory.positions);
  const base = withoutBucket(inventory.value, overlay.value);
  const value = merge(base, overlay.value, [], overlay.positions, positions);
  return { value, positions };
}

function merge(
  base: unknown,
  over: unknown,
  path: Path,
  overPositions: ReadonlyMap<string, Position>,
  positions: Map<string, Position>,
): unknown {
  if (!isMapping(base) || !isMapping(over)) {
    if (path.length > 0) replacePositions(path, overPositions, positions);
    return over;
  }
  const merged: Record<string, unknown> = { ...base };
  // A host at another address is another machine, so its former SSH address, power device and MaaS
  // no longer apply.
  if (path.length === 2 && path[0] === "hosts" && Object.hasOwn(over, "address")) {
    delete merged["ssh"];
    delete merged["power"];
  }
  // A driver refuses the options of another.
  if (path.length === 1 && path[0] === "ups" && Object.hasOwn(over, "driver"))
    delete merged["options"];
  if (path.length === 0 && movesHosts(over)) delete merged["maas"];
  for (const [key, value] of Object.entries(over)) {
    const inner = [...path, key];
    if (Object.hasOwn(base, key)) {
      merged[key] = merge(base[key], value, inner, overPositions, positions);
    } else if (!(path.length === 1 && path[0] === "hosts")) {
      merged[key] = value;
      replacePositions(inner, overPositions, positions);
    }
  }
  return merged;
}

function movesHosts({ hosts }: Record<string, unknown>): boolean {
  return (
    isMapping(hosts) &&
    Object.values(hosts).some((host) => isMapping(host) && Object.hasOwn(host, "address"))
  );
}

/**
 * Other machines, such as a twin's, must not put their backups into the site's bucket, where they
 * would be the newest.
 */
function withoutBucket(base: unknown, over: unknown): unknown {
  if (!isMapping(base) || !isMapping(over) || !isMapping(base["backups"])) return base;
  const backups = { ...base["backups"] };
  if (changesAddresses(base, over)) delete backups["copyTo"];
  return { ...base, backups };
}

function changesAddresses(base: Record<string, unknown>, over: Record<string, unknown>): boolean {
  const addressOf = ({ hosts }: Record<string, unknown>, name: string) =>
    isMapping(hosts) && isMapping(hosts[name]) ? hosts[name]["address"] : undefined;
  return Object.keys(isMapping(base["hosts"]) ? base["hosts"] : {}).some(
    (name) => ![undefined, addressOf(base, name)].includes(addressOf(over, name)),
  );
}

function replacePositions(
  path: Path,
  from: ReadonlyMap<string, Position>,
  into: Map<string, Position>,
): void {
  const exact = positionKey(path);
  const below = exact.slice(0, -1) + ",";
  const concerns = (key: string) => key === exact || key.startsWith(below);
  for (const key of [...into.keys()].filter(concerns)) into.delete(key);
  for (const [key, position] of from) if (concerns(key)) into.set(key, position);
}
