import { spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { inheritedVariable } from "../components/lifecycle/lease";
import { heldLeases } from "../components/lifecycle/operation";
import { planLocalVolumes } from "../components/volumes/plan";
import type { Site } from "../inventory/site";
import { UsageError } from "./command-line";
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

/** A release, its network policies, and the Services of its ports, which have a hash of the release. */
export const releaseTargets = (name: string) =>
  ["releases", "ports", "policies"].map((layer) => `**::${layer}-${name}`);

/** The command that builds a release's images, and leaves the release alone. */
export const buildOnly = (release: string, stack: string) =>
  `pulumi up --stack ${stack} --target '**:BuiltImages::releases-${release}'`;

export const up = ["up", "--yes", "--skip-preview", "--suppress-outputs"];

/** The URNs of the undeclared resources that depend on a target. Pulumi refuses to run unless they are targets too. */
export const untargetedDeletions = (output: string): string[] =>
  [...output.matchAll(/Resource '(.*?)' will be destroyed but was not specified/g)].map(
    ([, urn]) => urn!,
  );

/** As a local backend and Pulumi Cloud say it. */
const locked = /the stack is currently locked|Another update is currently in progress/;
/** A `pulumi up` that has just freed a release's Lease, or that has met this command's, ends soon. */
const lockedSeconds = 60;

/**
 * Runs Pulumi for the resources whose URNs match, with the Leases that this command has. It asks for the passphrase at most once.
 */
export function targetedPulumi(stack: string, context: CommandContext) {
  let environment: Promise<NodeJS.ProcessEnv> | undefined;
  const run = async (args: readonly string[], targets: readonly string[]) => {
    const env = await (environment ??= withPassphrase(stack, context));
    const all = [...args, "--stack", stack, "--non-interactive", "--color", "never"];
    const child = spawn("pulumi", [...all, ...targets.flatMap((urn) => ["--target", urn])], {
      cwd: context.project,
      env: { ...env, [inheritedVariable]: heldLeases().join(" ") },
      stdio: ["ignore", "pipe", "pipe"],
    });
    let output = "";
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text: string) => (output += text));
    child.on("error", ({ message }) => (output += `${message}; see that Pulumi is installed`));
    const code = await new Promise((resolve) => child.on("close", resolve));
    return { succeeded: code === 0, output: output.trim() };
  };
  return async (...given: Parameters<typeof run>) => {
    const deadline = Date.now() + lockedSeconds * 1000;
    for (let attempt = 1; ; attempt++) {
      const result = await run(...given);
      if (result.succeeded || !locked.test(result.output) || Date.now() > deadline) return result;
      if (attempt === 1)
        context.say(`Waiting for another run of Pulumi, which has locked the stack ${stack}.`);
      await pause(5000);
    }
  };
}

/**
 * A preview ignores the lock of a stack, so this runs an update of nothing before a release is stopped.
 * @throws UsageError
 */
export async function requireUnlocked(pulumi: ReturnType<typeof targetedPulumi>): Promise<void> {
  const { succeeded, output } = await pulumi(up, ["**:Nothing::*"]);
  if (!succeeded)
    throw new UsageError(`${output}\nNothing was stopped, since \`pulumi up\` would fail.`);
}
