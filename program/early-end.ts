import * as pulumi from "@pulumi/pulumi";

/** With this exit code, the engine assumes that the program has reported the failure itself. */
export const FAILED_AND_SAID_SO = 32;

/**
 * Fails a run whose program ends while some of its resources are still waiting to be registered. If
 * one of the SDK's calls is answered with "unavailable", the SDK ends the program silently and with
 * success. The engine would then report success for less than was declared, and delete existing
 * resources that it has not heard of. Call it once, before the first resource.
 */
export function refuseEarlyEnd(): void {
  // Under Pulumi's mocks, there is no engine, and no stack to watch.
  if (pulumi.runtime.getStackResource() === undefined) return;
  const waiting = new Set<string>();
  pulumi.runtime.registerStackTransformation(({ resource, type, name }) => {
    const label = `${type} ${name}`;
    waiting.add(label);
    // `urn` becomes an output only after the resource's constructor has continued.
    queueMicrotask(() => resource.urn.apply(() => waiting.delete(label)));
    return undefined;
  });
  // Runs before the SDK's own listener, which tells the engine that everything is declared.
  process.once("beforeExit", () => {
    const [first] = waiting;
    if (first === undefined || process.exitCode !== undefined) {
      return;
    }
    console.error(
      `the program ended before ${waiting.size} of its resources were registered (first: ${first}); nothing is lost, run it again`,
    );
    process.exitCode = FAILED_AND_SAID_SO;
  });
}
