import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { UsageError } from "../command-line";
import type { CommandContext } from "../run";

/**
 * Stores secrets in a stack's configuration with `pulumi config set`: either all of them, or none.
 * @param secrets values by their name after "croft:"
 * @throws UsageError with Pulumi's error message
 */
export async function storeSecrets(
  stack: string,
  secrets: readonly (readonly [string, string])[],
  { project, env: given, askSecretly }: CommandContext,
): Promise<void> {
  const env = { ...given };
  const file = resolve(project, env["PULUMI_OPTION_CONFIG_FILE"] ?? `Pulumi.${stack}.yaml`);
  const before = existsSync(file) ? readFileSync(file, "utf8") : undefined;
  const hasPassphrase = "PULUMI_CONFIG_PASSPHRASE" in env || "PULUMI_CONFIG_PASSPHRASE_FILE" in env;
  // Pulumi cannot prompt, because its stdin carries the value, which keeps that out of the process list.
  if (secrets.length > 0 && before?.includes("encryptionsalt:") && !hasPassphrase && askSecretly)
    env["PULUMI_CONFIG_PASSPHRASE"] = await askSecretly(`Passphrase of the stack ${stack}: `);
  for (const [name, value] of secrets) {
    const args = ["config", "set", "--secret", `croft:${name}`, "--stack", stack];
    const { status, stderr, error } = spawnSync(
      "pulumi",
      [...args, "--config-file", file, "--non-interactive"],
      {
        cwd: project,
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
