import type { HostAccess } from "#provider/access";
import type { Reader } from "#provider/kind";
import { firstThenOthers, SilentError } from "#provider/silence";
import type { ClusterFacts } from "./facts";
import { parseFacts } from "./parse-facts";
import { READ } from "./session";

/** Hosts that have the administrator's key, in the order they are queried. */
export type Members = readonly HostAccess[];

/**
 * Why the orchestrator's hosts and services cannot be read, which does not mean that they are
 * missing.
 */
export const noManager = "no Ceph manager is active, so the orchestrator is down";

/** Facts, and the host that reported them: the next command goes there. */
export interface ClusterView {
  readonly facts: ClusterFacts;
  readonly via: HostAccess;
}

/**
 * How long the cluster's facts are cached. The engine reads resources in the order of their
 * dependencies, so reads of a chain never coincide. Without this, each would cost a session with
 * the monitors, or a full timeout if they do not answer. Any change that this process makes clears
 * it.
 */
const freshForMilliseconds = 10_000;

interface CacheEntry {
  /** When the query ended; one that is under way is always fresh. */
  at: number;
  readonly result: Promise<ClusterView | undefined>;
}

const cache = new Map<string, CacheEntry>();

/** Makes the next read query the cluster. Called before and after every change to a cluster. */
export function clearClusterCache(): void {
  cache.clear();
}

/**
 * The cluster as seen by the first member that can query it; undefined if every member answers and
 * none has a cluster.
 * @throws SilentError if a member has a cluster whose monitors do not answer; UnreachableError if
 * no member can be reached
 * @param freshFor maximum age in milliseconds of a cached result to reuse
 */
export function readCluster(
  reader: Reader,
  members: Members,
  freshFor = freshForMilliseconds,
): Promise<ClusterView | undefined> {
  const key = members.map((m) => `${m.host}@${m.address}:${m.port}`).join(" ");
  const cached = cache.get(key);
  if (cached !== undefined && Date.now() - cached.at < freshFor) return cached.result;
  const fresh: CacheEntry = { at: Infinity, result: queryMembers(reader, members) };
  const over = () => {
    fresh.at = Date.now();
  };
  fresh.result.then(over, over);
  cache.set(key, fresh);
  return fresh.result;
}

/**
 * Like `readCluster`, for callers that can report or do something even if the cluster does not
 * answer.
 */
export function readClusterOrSilence(
  ...args: Parameters<typeof readCluster>
): Promise<ClusterView | SilentError | undefined> {
  return readCluster(...args).catch((error: unknown) => {
    if (error instanceof SilentError) return error;
    throw error;
  });
}

/** Like `readCluster`, for a cluster that must exist. */
export async function readExistingCluster(
  reader: Reader,
  members: Members,
  freshFor: number,
): Promise<ClusterView> {
  const seen = await readCluster(reader, members, freshFor);
  if (seen === undefined)
    throw new Error(`no Ceph cluster on ${members.map((m) => m.host).join(", ")}`);
  return seen;
}

async function queryMembers(reader: Reader, members: Members): Promise<ClusterView | undefined> {
  const results = await firstThenOthers(
    members,
    (via) => queryMember(reader, via),
    (series) => "facts" in series,
  );
  const failed = results.find((series) => "failure" in series);
  const seen = results.find((series) => "facts" in series);
  if (seen === undefined && failed !== undefined) throw failed.failure;
  return seen;
}

/**
 * `none` if the host is not in a cluster, or not yet: the key reaches some members seconds after
 * they join.
 */
type QueryResult = ClusterView | { readonly failure: unknown } | { readonly none: true };

async function queryMember(reader: Reader, via: HostAccess): Promise<QueryResult> {
  try {
    const { code, stdout, stderr } = await reader.probe(via, { text: READ });
    if (code === 0) return { facts: parseFacts(stdout), via };
    if (code === 3) return { none: true };
    const message = `querying Ceph from ${via.host}: ${stderr.trim()}`;
    return { failure: code === 4 ? new SilentError(message) : new Error(message) };
  } catch (failure) {
    return { failure };
  }
}
