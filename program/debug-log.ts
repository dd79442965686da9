import { createRequire } from "node:module";

/**
 * The SDK sends the engine a debug message for every step of every resource, with outputs in plain text, including keys, and
 * the engine's event log keeps them.
 */
export function dropDebugMessages(): void {
  const requireInSdk = createRequire(require.resolve("@pulumi/pulumi"));
  const log = requireInSdk("./log") as { debug: () => Promise<void> };
  log.debug = () => Promise.resolve();
}
