import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { configFileOf, pulumiOutput, type Workspace } from "./pulumi-cli";
import { command } from "../inventory/suggest";
import { UsageError } from "./command-line";

/** The stack's configuration by key, without the values of secrets. */
export async function readConfig(stack: string, workspace: Workspace) {
  const text = await pulumiOutput(stack, ["config", "--json"], workspace);
  return JSON.parse(text) as Record<string, { readonly secret: boolean }>;
}

/** A name without a namespace is Croft's. */
export const configKeyOf = (name: string) => (/^[\w-]+:/.test(name) ? name : `croft:${name}`);

/**
 * Stores secrets in a stack's configuration with `pulumi config set`: either all of them, or none.
 * @param secrets values by name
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
      const args = ["config", "set", "--secret", configKeyOf(name), "--config-file", file];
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
