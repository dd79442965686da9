import type { Reader } from "./kind";
import { NotOwnedError } from "./ownership/ownership";
import { OfflineError } from "./ssh/errors";

/**
 * Thrown by a read if nothing that knows the resource's state answers. The resource then keeps its
 * last known state, so that an outage does not stop the run that would repair its cause. Some other
 * resource must show the outage itself.
 */
export class SilentError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "SilentError";
  }
}

/**
 * Queries the first of several equivalent sources, and only if its answer is unusable, all others
 * in parallel. The first nearly always answers, in the round trip that its host's reads need
 * anyway. If something is broken, each query may run until its timeout.
 *
 * @returns the answers of those that were queried, in order
 */
export async function firstThenOthers<Source, Result>(
  [first, ...others]: readonly Source[],
  ask: (source: Source) => Promise<Result>,
  isUsable: (result: Result) => boolean,
): Promise<Result[]> {
  if (first === undefined) return [];
  const result = await ask(first);
  return isUsable(result) ? [result] : [result, ...(await Promise.all(others.map(ask)))];
}

/**
 * Runs work that only reads, and discards its result or its error if a host could not be asked. A
 * kind may go on after a failed probe, for example with the next control plane, but what it then
 * finds missing or different proves nothing. Hosts that are declared offline do not count, since
 * runs are meant to go on without them.
 *
 * @throws the error of the first probe that failed, even if the work has caught it
 */
export async function requiringAnswers<T>(
  reader: Reader,
  work: (reader: Reader) => Promise<T>,
): Promise<T> {
  const failures: unknown[] = [];
  const probe: Reader["probe"] = (access, script) =>
    reader.probe(access, script).catch((error: unknown) => {
      if (error instanceof NotOwnedError || !(error instanceof OfflineError)) failures.push(error);
      throw error;
    });
  return work({ probe }).finally(() => {
    if (failures.length > 0) throw failures[0];
  });
}
