import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { CommandContext } from "./run";

/** The file with a stack's configuration. */
export function configFileOf(stack: string, { project, env }: CommandContext): string {
  return resolve(project, env["PULUMI_OPTION_CONFIG_FILE"] ?? `Pulumi.${stack}.yaml`);
}

/** The environment for a Pulumi that cannot prompt. It asks for the stack's passphrase if that is missing. */
export async function withPassphrase(
  stack: string,
  context: CommandContext,
): Promise<NodeJS.ProcessEnv> {
  const { env, askSecretly } = context;
  const file = configFileOf(stack, context);
  const isNeeded = existsSync(file) && readFileSync(file, "utf8").includes("encryptionsalt:");
  const isGiven = "PULUMI_CONFIG_PASSPHRASE" in env || "PULUMI_CONFIG_PASSPHRASE_FILE" in env;
  if (!isNeeded || isGiven || askSecretly === undefined) return env;
  const passphrase = await askSecretly(`Passphrase of the stack ${stack}: `);
  return { ...env, PULUMI_CONFIG_PASSPHRASE: passphrase };
}
