import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { planLocalVolumes } from "../components/volumes/plan";
import type { Site } from "../inventory/site";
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

/** The resource that records where the volumes of releases are. */
export const guardTarget = "**:ReleaseData::releases";

/** The folders of local volumes. Pulumi would delete an undeclared one only together with all releases, which depend on it. */
export const volumeTargets = (site: Site) =>
  planLocalVolumes(site) ? ["**:LocalVolumes::volumes"] : [];

/** The command that builds a release's images, and leaves the release alone. */
export const buildOnly = (release: string, stack: string) =>
  `pulumi up --stack ${stack} --target '**:BuiltImages::releases-${release}'`;

/** Runs Pulumi for the resources whose URNs match. It asks for the passphrase at most once. */
export function targetedPulumi(stack: string, context: CommandContext) {
  let environment: Promise<NodeJS.ProcessEnv> | undefined;
  return async (args: readonly string[], targets: readonly string[]) => {
    const env = await (environment ??= withPassphrase(stack, context));
    const all = [...args, "--stack", stack, "--non-interactive", "--color", "never"];
    const child = spawn("pulumi", [...all, ...targets.flatMap((urn) => ["--target", urn])], {
      cwd: context.project,
      env,
      stdio: ["ignore", "pipe", "pipe"],
    });
    let output = "";
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text: string) => (output += text));
    child.on("error", ({ message }) => (output += `${message}; see that Pulumi is installed`));
    const code = await new Promise((resolve) => child.on("close", resolve));
    return { succeeded: code === 0, output: output.trim() };
  };
}
