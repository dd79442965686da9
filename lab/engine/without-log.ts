import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * Creates a home for the CLI in which it keeps no log of its runs. By default it logs every step
 * for `pulumi logs`, with all inputs and outputs and with secrets unmasked (encrypted with the
 * stack's passphrase). That is a third of the engine's work. There is no option for it, but if the
 * log folder's name is taken by a file, the CLI continues without a log.
 *
 * @param pulumiHome value of `PULUMI_HOME` @see pkg/logging/encrypted.go of pulumi 3.259
 */
export function makeHomeWithoutLog(pulumiHome: string): void {
  mkdirSync(pulumiHome, { recursive: true, mode: 0o700 });
  const logs = join(pulumiHome, "logs");
  rmSync(logs, { recursive: true, force: true });
  writeFileSync(logs, "");
}
