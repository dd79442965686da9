import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { UsageError } from "../command-line";
import { configFileOf, withPassphrase } from "../pulumi";
import type { CommandContext } from "../run";

/**
 * Stores secrets in a stack's configuration with `pulumi config set`: either all of them, or none.
 * @param secrets values by their name after "croft:"
 * @throws UsageError with Pulumi's error message
 */
export async function storeSecrets(
  stack: string,
  secrets: readonly (readonly [string, string])[],
  context: CommandContext,
): Promise<void> {
  if (secrets.length === 0) return;
  const file = configFileOf(stack, context);
  const before = existsSync(file) ? readFileSync(file, "utf8") : undefined;
  // Pulumi cannot prompt, because its stdin carries the value, which keeps that out of the process list.
  const env = await withPassphrase(stack, context);
  for (const [name, value] of secrets) {
    const args = ["config", "set", "--secret", `croft:${name}`, "--stack", stack];
    const { status, stderr, error } = spawnSync(
      "pulumi",
      [...args, "--config-file", file, "--non-interactive"],
      {
        cwd: context.project,
        env,
        // Pulumi strips one trailing newline, which must not be the value's own.
        input: `${value}\n`,
        encoding: "utf8",
      },
    );
    if (status === 0) continue;
    if (before === undefined) rmSync(file, { force: true });
    else writeFileSync(file, before);
    const message =
      stderr?.trim() || `pulumi did not run (${error?.message}); see that it is installed`;
    const advice = message.includes("no stack named")
      ? `; run "pulumi stack init ${stack}" first`
      : "";
    throw new UsageError(
      `The secrets cannot be stored; nothing was changed.\n  ${message}${advice}`,
    );
  }
}
