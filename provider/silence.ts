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
 * Asks the first of several that should all know the same, and only if it cannot tell, all others in parallel. The first
 * nearly always can, in the round trip that its host's reads need anyway. If something is broken, each may take its whole
 * time limit to say so.
 *
 * @returns the answers of those that were asked, in order
 */
export async function firstThenOthers<Who, Said>(
  [first, ...others]: readonly Who[],
  ask: (who: Who) => Promise<Said>,
  tells: (said: Said) => boolean,
): Promise<Said[]> {
  if (first === undefined) return [];
  const said = await ask(first);
  return tells(said) ? [said] : [said, ...(await Promise.all(others.map(ask)))];
}
