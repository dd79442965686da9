/**
 * Thrown by a read if nothing that knows the resource's state answers. The resource then keeps its last known state, so
 * that an outage does not stop the run that would repair its cause. Some other resource must show the outage itself.
 */
export class SilentError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "SilentError";
  }
}

/**
 * Queries the first of several equivalent sources, and only if its answer is unusable, all others in parallel. The first
 * nearly always answers, in the round trip that its host's reads need anyway. If something is broken, each query may run
 * until its timeout.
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
