import { isClosedToCeph } from "../../inventory/validate/ports";
import type { DraftHost } from "../../inventory/draft";
import { type Host, isNode } from "../../inventory/site";
import { defaults } from "./schema";

type SomeHost = Host | DraftHost;

interface StorageOptions {
  readonly replicas?: number | undefined;
  readonly tiebreaker?: string | false | undefined;
}

export const stores = ({ roles }: SomeHost) => roles.includes("storage");

const isBeside = (host: SomeHost, other: SomeHost) =>
  host.facing === other.facing && host.behind === other.behind;

/**
 * The host whose monitor lets either of two storage hosts keep a quorum. The choice ignores
 * `state`; otherwise the monitor would move just when the quorum is short of a member. Nodes come
 * first, since they are known to have the memory.
 */
export function tiebreakerOf<Some extends SomeHost>(
  hosts: readonly Some[],
  storage: StorageOptions | undefined,
): Some | undefined {
  const pair = hosts.filter(stores);
  if (storage === undefined || pair.length !== 2) return undefined;
  const others = hosts.filter((host) => !stores(host) && !isClosedToCeph(host));
  const { tiebreaker, replicas = defaults.replicas } = storage;
  if (tiebreaker !== undefined) return others.find(({ name }) => name === tiebreaker);
  // With one copy, losing either host loses half of the data, so a tiebreaker would not help.
  if (replicas === 1) return undefined;
  const role = (host: Some) => (host.roles.includes("control-plane") ? 0 : isNode(host) ? 1 : 2);
  const distance = (host: Some) => pair.filter((monitor) => !isBeside(host, monitor)).length;
  return others.sort((a, b) => role(a) - role(b) || distance(a) - distance(b))[0];
}

/**
 * A quorum needs a majority: an even number tolerates no more failures than one less, and more than
 * five only add overhead.
 */
export function monitorsAmong(hosts: readonly Host[]): readonly Host[] {
  return hosts.slice(0, hosts.length >= 5 ? 5 : hosts.length >= 3 ? 3 : 1);
}

/**
 * Every change to the cluster's maps goes through the leader, so the leader should be where most
 * monitors are. A tiebreaker may be remote even if the inventory does not show it. The result is
 * always a minority, so that every quorum can elect a leader.
 */
export function disallowedLeaders(monitors: readonly Host[]): string[] {
  const far = monitors.filter(
    (host) => 2 * monitors.filter((other) => isBeside(host, other)).length < monitors.length,
  );
  const known = far.length > 0 && far.length < monitors.length;
  return (known ? far : monitors.filter((host) => !stores(host))).map(({ name }) => name).sort();
}
