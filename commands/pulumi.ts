import { setTimeout as pause } from "node:timers/promises";
import { inheritedVariable } from "../components/lifecycle/lease";
import { heldLeases } from "../components/lifecycle/operation";
import { chartClaims } from "../components/volumes/charts";
import { localVolumes } from "../components/volumes/local";
import { planLocalVolumes, planVolumes } from "../components/volumes/plan";
import { passphraseVariable, runPulumi } from "../inventory/pulumi-cli";
import type { Site } from "../inventory/site";
import { UsageError } from "./command-line";
import { type CommandContext, onTerminal } from "./run";

/** The resource that records where the volumes of releases are. */
export const guardTarget = "**:ReleaseData::releases";

/** What provides the volumes. Pulumi would delete an undeclared one only together with all releases, which depend on it. */
export const volumeTargets = (site: Site) => [
  ...(planLocalVolumes(site) ? ["**:LocalVolumes::volumes"] : []),
  ...(localVolumes(site).some(({ disk }) => disk) ? ["**:DiskLinks::releases"] : []),
  ...(chartClaims(site).some(({ location }) => location)
    ? ["**:ChartVolumes::releases", ...(planVolumes(site) ? ["**:ConfigMap::volumes"] : [])]
    : []),
];

/** A release, its network policies, and the Services of its ports, which have a hash of the release. */
export const releaseTargets = (name: string) =>
  ["releases", "ports", "policies"].map((layer) => `**::${layer}-${name}`);

/**
 * A targeted run keeps an undeclared resource by writing it to the state before the first resource that depended on it. In parallel,
 * a second dependent can overtake it, and the state then fails Pulumi's integrity check.
 * @see getDependencySteps in pkg/resource/deploy/step_generator.go of Pulumi 3.259
 */
const serially = "--parallel=1";

/** The command that builds a release's images, and leaves the release alone. */
export const buildOnly = (release: string, stack: string) =>
  `npx croft up --stack ${stack} -- ${serially} --target '**:BuiltImages::releases-${release}'`;

export const upInParallel = ["up", "--yes", "--skip-preview", "--suppress-outputs"];
export const up = [...upInParallel, serially];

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
  const run = async (args: readonly string[], targets: readonly string[]) => {
    const all = [...args, "--color", "never", ...targets.flatMap((urn) => ["--target", urn])];
    const variables = { [inheritedVariable]: heldLeases().join(" ") };
    const { succeeded, output } = await runPulumi(stack, all, context, { variables });
    return { succeeded, output };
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

/** Runs Pulumi on the user's terminal. @returns whether it has succeeded */
export async function attachedPulumi(
  stack: string,
  args: readonly string[],
  context: CommandContext,
): Promise<boolean> {
  // Asks for it now, while this process still has the terminal.
  await passphraseVariable(stack, context);
  // Pulumi gets Ctrl-C too, and needs time to save the state.
  const wait = () => undefined;
  process.on("SIGINT", wait);
  try {
    return (await onTerminal(context, () => runPulumi(stack, args, context, { attached: true })))
      .succeeded;
  } finally {
    process.off("SIGINT", wait);
  }
}
