import type { HostAccess } from "../../../provider/access";
import type { Reader } from "../../../provider/kind";
import { firstThenOthers, SilentError } from "../../../provider/silence";
import type { ClusterFacts } from "./facts";
import { parseFacts } from "./parse-facts";
import { READ } from "./session";

/** Hosts that have the administrator's key, in the order they are asked. */
export type Members = readonly HostAccess[];

/** Why the orchestrator's hosts and services cannot be read, which does not mean that they are missing. */
export const noManager = "no Ceph manager is active, so the orchestrator is down";

/** Facts, and the host that reported them: the next command goes there. */
export interface Look {
  readonly facts: ClusterFacts;
  readonly via: HostAccess;
}

/**
 * How long one look serves the reads that follow. The engine reads resources in the order of their dependencies, so reads
 * of a chain never coincide. Without this, each would cost a session with the monitors, or a whole time limit if they do
 * not answer. Any change that this process makes clears it.
 */
const freshForMilliseconds = 10_000;

interface Known {
  /** When the look ended; one that is under way is always fresh. */
  at: number;
  readonly look: Promise<Look | undefined>;
}

const looks = new Map<string, Known>();

/** Makes the next look ask the cluster: called before and after every change to one. */
export function forgetLooks(): void {
  looks.clear();
}

/**
 * The cluster as seen by the first member that can tell; undefined if every member answers and none has a cluster.
 * @throws SilentError if a member has a cluster whose monitors do not answer; UnreachableError if no member can tell
 * @param freshFor maximum age in milliseconds of an earlier look to reuse
 */
export function look(
  reader: Reader,
  members: Members,
  freshFor = freshForMilliseconds,
): Promise<Look | undefined> {
  const key = members.map((m) => `${m.host}@${m.address}:${m.port}`).join(" ");
  const known = looks.get(key);
  if (known !== undefined && Date.now() - known.at < freshFor) return known.look;
  const fresh: Known = { at: Infinity, look: ask(reader, members) };
  const over = () => {
    fresh.at = Date.now();
  };
  fresh.look.then(over, over);
  looks.set(key, fresh);
  return fresh.look;
}

/** Like `look`, for callers that can report or do something even if the cluster does not answer. */
export function lookOrSilence(
  ...args: Parameters<typeof look>
): Promise<Look | SilentError | undefined> {
  return look(...args).catch((error: unknown) => {
    if (error instanceof SilentError) return error;
    throw error;
  });
}

/** Like `look`, for a cluster that must exist. */
export async function lookAtCluster(
  reader: Reader,
  members: Members,
  freshFor: number,
): Promise<Look> {
  const seen = await look(reader, members, freshFor);
  if (seen === undefined)
    throw new Error(`no Ceph cluster on ${members.map((m) => m.host).join(", ")}`);
  return seen;
}

async function ask(reader: Reader, members: Members): Promise<Look | undefined> {
  const said = await firstThenOthers(
    members,
    (via) => askOne(reader, via),
    (one) => "facts" in one,
  );
  const failed = said.find((one) => "failure" in one);
  const seen = said.find((one) => "facts" in one);
  if (seen === undefined && failed !== undefined) throw failed.failure;
  return seen;
}

/** `none` if the host is not in a cluster, or not yet: the key reaches some members seconds after they join. */
type Said = Look | { readonly failure: unknown } | { readonly none: true };

async function askOne(reader: Reader, via: HostAccess): Promise<Said> {
  try {
    const { code, stdout, stderr } = await reader.probe(via, { text: READ });
    if (code === 0) return { facts: parseFacts(stdout), via };
    if (code === 3) return { none: true };
    const said = `querying Ceph from ${via.host}: ${stderr.trim()}`;
    return { failure: code === 4 ? new SilentError(said) : new Error(said) };
  } catch (failure) {
    return { failure };
  }
}
