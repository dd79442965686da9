import type { RunOptions, Session } from "#provider/kind";
import {
  clearClusterCache,
  type ClusterView,
  readExistingCluster,
  type Members,
} from "./read-cluster";
import { EXECUTE } from "./session";
import type { ClusterFacts } from "./facts";
import { type Needed, stoppedDaemons } from "./stopped-daemons";

/** One Ceph command, in the form of Ceph's own command descriptions. */
export interface CephCommand {
  /** Who executes it: the monitors, or the manager with its orchestrator. */
  readonly to: "mon" | "mgr";
  readonly command: { readonly prefix: string; readonly [argument: string]: unknown };
  /** What the `ceph` CLI would take with `-i`. */
  readonly input?: string;
  /** Retried for this long, for commands that a starting manager refuses. @default 0 */
  readonly retrySeconds?: number;
  /**
   * Without this text in the output, a success counts as a failure: Ceph did nothing. @default none
   */
  readonly doneText?: string;
  /** @default 60 */
  readonly timeoutSeconds?: number;
  /** Error numbers that do not count as a failure, e.g. 2 (ENOENT) for a removal. @default none */
  readonly accept?: readonly number[];
}

/**
 * Makes the orchestrator rescan its hosts: what it knows about their daemons may be ten minutes
 * old.
 */
export const refreshDaemons: CephCommand = {
  to: "mgr",
  command: { prefix: "orch ps", refresh: true },
  retrySeconds: 60,
};

/**
 * One command at a time: the orchestrator executes them in one thread, where a second one would
 * spend its own timeout waiting for the first.
 */
let turn: Promise<unknown> = Promise.resolve();

function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const mine = turn.then(work, work);
  turn = mine.catch(() => undefined);
  return mine;
}

/**
 * Runs commands one after another on a member that has the administrator's key.
 * @throws RemoteError naming the command that failed
 */
export function ceph(
  session: Session,
  members: Members,
  commands: readonly CephCommand[],
  options: Omit<RunOptions, "stdin"> = {},
): Promise<void> {
  return inTurn(async () => {
    clearClusterCache();
    const { via } = await answering(session, members);
    const stdin = JSON.stringify(commands);
    try {
      const plainStdin = commands.every(({ input }) => input === undefined);
      await session.run(via, { text: EXECUTE }, { ...options, stdin, plainStdin });
    } finally {
      clearClusterCache();
    }
  });
}

/**
 * The cluster as it is now, or within a minute: a change that arrives during an election of the
 * monitors waits for its end.
 * @throws Error with the monitors' last error
 */
export function answering(session: Session, members: Members): Promise<ClusterView> {
  return until(session, members, 60, () => undefined);
}

/**
 * The same, once a manager answers for the orchestrator. Without one, its hosts and services are
 * unknown, and would seem to be missing. The next manager may be taking over at this moment.
 */
export function orchestrated(
  session: Session,
  members: Members,
  seconds = 180,
): Promise<ClusterView> {
  const needed = ["mon.*", "mgr.*"].map((daemons) => ({ on: members, daemons }));
  return until(
    session,
    members,
    seconds,
    (facts) => (facts.orchestrated ? undefined : "waiting for a manager"),
    () => needed,
  );
}

/**
 * Polls the cluster until nothing is pending.
 * @param pending what is still missing, as text for the resource's row; undefined if nothing is
 * @param needed daemons without which the wait cannot succeed; called without facts until the
 * monitors have answered
 * @throws Error with what was missing last, and why those daemons do not run; at once if systemd
 * has stopped restarting them
 */
export async function until(
  session: Session,
  members: Members,
  seconds: number,
  pending: (facts: ClusterFacts) => string | undefined,
  needed: (facts?: ClusterFacts) => readonly Needed[] = () => [],
): Promise<ClusterView> {
  const end = Date.now() + seconds * 1000;
  let last = "";
  let facts: ClusterFacts | undefined;
  for (;;) {
    session.signal.throwIfAborted();
    try {
      // Resources that wait at the same time share their reads; a delay of half a second matters to
      // none of them.
      const seen = await readExistingCluster(session, members, 500);
      facts = seen.facts;
      const now = pending(facts) ?? "";
      if (now === "") return seen;
      if (now !== last) session.progress(now);
      last = now;
    } catch (error) {
      // A monitor or manager that is restarting answers again in a moment.
      last = error instanceof Error ? error.message : String(error);
    }
    const over = Date.now() > end;
    const { logs, final } = await stoppedDaemons(session, needed(facts));
    if (over || final)
      throw new Error(
        [`${over ? `timed out after ${seconds} s: ` : ""}${last}`, ...logs].join("; "),
      );
    await new Promise((resolve) => setTimeout(resolve, 1500));
  }
}
