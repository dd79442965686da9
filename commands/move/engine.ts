import { spawn } from "node:child_process";
import { moveAdvice } from "../../components/releases/relocations";
import { planLocalVolumes } from "../../components/volumes/plan";
import { UsageError } from "../command-line";
import { withPassphrase } from "../pulumi";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";

/** Pulumi, limited to some releases and to what records where their volumes are. */
export interface Engine {
  /** Checks that nothing but the move itself keeps `apply` from running. @returns the preview @throws UsageError */
  preview(releases: readonly string[]): Promise<string>;
  /** @throws Error with Pulumi's output */
  apply(releases: readonly string[]): Promise<void>;
}

const GUARD = "**:ReleaseData::releases";

export function engineOf(stack: string, context: CommandContext & SiteContext): Engine {
  let environment: Promise<NodeJS.ProcessEnv> | undefined;
  // Pulumi would delete an undeclared one only together with all releases, which depend on it.
  const folders = planLocalVolumes(context.site) ? ["**:LocalVolumes::volumes"] : [];
  const targetsOf = (releases: readonly string[]) => [
    ...folders,
    ...releases.map((name) => `**::releases-${name}`),
  ];
  const pulumi = async (args: readonly string[], targets: readonly string[]) => {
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
  const refusal = (output: string) =>
    new UsageError(
      `${output}\nNothing was changed, since \`pulumi up\` would fail after the move.`,
    );
  return {
    async preview(releases) {
      const guard = await pulumi(["preview"], [GUARD]);
      const onlyMoves =
        guard.output.includes(moveAdvice(stack)) && !guard.output.includes("volumes.abandon");
      if (!guard.succeeded && !onlyMoves) throw refusal(guard.output);
      const rest = await pulumi(["preview", "--diff", "--suppress-outputs"], targetsOf(releases));
      if (!rest.succeeded) throw refusal(rest.output);
      return rest.output;
    },
    async apply(releases) {
      const args = ["up", "--yes", "--skip-preview", "--suppress-outputs"];
      const { succeeded, output } = await pulumi(args, [GUARD, ...targetsOf(releases)]);
      if (!succeeded)
        throw new Error(
          `${output}\nThe data have moved, but \`pulumi up\` has failed. Remove the cause, and run this command again.`,
        );
    },
  };
}
