import { moveAdvice } from "../../components/releases/data/relocations";
import { UsageError } from "../command-line";
import { guardTarget, targetedPulumi, volumeTargets } from "../pulumi";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";

/** Pulumi, limited to some releases and to what records where their volumes are. */
export interface Engine {
  /** Checks that nothing but the move itself keeps `apply` from running. @returns the preview @throws UsageError */
  preview(releases: readonly string[]): Promise<string>;
  /** @throws Error with Pulumi's output */
  apply(releases: readonly string[]): Promise<void>;
}

export function engineOf(stack: string, context: CommandContext & SiteContext): Engine {
  const targetsOf = (releases: readonly string[]) => [
    ...volumeTargets(context.site),
    ...releases.map((name) => `**::releases-${name}`),
  ];
  const pulumi = targetedPulumi(stack, context);
  const refusal = (output: string) =>
    new UsageError(
      `${output}\nNothing was changed, since \`pulumi up\` would fail after the move.`,
    );
  return {
    async preview(releases) {
      const guard = await pulumi(["preview"], [guardTarget]);
      const onlyMoves =
        guard.output.includes(moveAdvice(stack)) && !guard.output.includes("volumes.abandon");
      if (!guard.succeeded && !onlyMoves) throw refusal(guard.output);
      const rest = await pulumi(["preview", "--diff", "--suppress-outputs"], targetsOf(releases));
      if (!rest.succeeded) throw refusal(rest.output);
      return rest.output;
    },
    async apply(releases) {
      const args = ["up", "--yes", "--skip-preview", "--suppress-outputs"];
      const { succeeded, output } = await pulumi(args, [guardTarget, ...targetsOf(releases)]);
      if (!succeeded)
        throw new Error(
          `${output}\nThe data have moved, but \`pulumi up\` has failed. Remove the cause, and run this command again.`,
        );
    },
  };
}
