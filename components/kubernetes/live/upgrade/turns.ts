/**
 * Runs steps one at a time, in the order of the calls. After a failure the others do not start:
 * what broke the first would break them too. For steps that the resource graph does not order,
 * since the same nodes may join in parallel.
 */
export class Turns {
  private readonly last = new Map<string, Promise<unknown>>();

  /** @throws Error if an earlier step of the same name has failed */
  take<T>(name: string, step: () => Promise<T>): Promise<T> {
    const before = this.last.get(name) ?? Promise.resolve();
    const mine = before.then(step, () => {
      throw new Error("not started: the previous one failed");
    });
    this.last.set(name, mine);
    return mine;
  }
}
