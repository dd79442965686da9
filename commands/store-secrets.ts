import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { configFileOf, pulumiOutput, type Workspace } from "../inventory/pulumi-cli";
import { command } from "../inventory/suggest";
import { UsageError } from "./command-line";

/**
 * Stores secrets in a stack's configuration with `pulumi config set`: either all of them, or none.
 * @param secrets values by their name after "croft:"
 * @throws UsageError with Pulumi's error message
 */
export async function storeSecrets(
  stack: string,
  secrets: readonly (readonly [string, string])[],
  workspace: Workspace,
): Promise<void> {
  const file = configFileOf(stack, workspace);
  const before = existsSync(file) ? readFileSync(file, "utf8") : undefined;
  try {
    for (const [name, value] of secrets) {
      const args = ["config", "set", "--secret", `croft:${name}`, "--config-file", file];
      // Pulumi strips one trailing newline, which must not be the value's own.
      await pulumiOutput(stack, args, workspace, { input: `${value}\n` });
    }
  } catch (error) {
    if (before === undefined) rmSync(file, { force: true });
    else writeFileSync(file, before);
    const { message } = error as Error;
    const advice = message.includes("no stack named")
      ? `; run "${command("preview", `--stack ${stack}`)}" first, which creates it`
      : "";
    throw new UsageError(
      `The secrets cannot be stored; nothing was changed.\n  ${message}${advice}`,
    );
  }
}
