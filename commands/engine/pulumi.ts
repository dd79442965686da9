/**
 * The ways in which commands start Pulumi's engine. All pass on the Leases that the command has.
 */
import { inheritedVariable } from "../../components/data/lifecycle/lease";
import { heldLeases } from "../../components/data/lifecycle/operation";
import {
  passphraseVariable,
  type PulumiOptions,
  type PulumiResult,
  runPulumi,
} from "../pulumi-cli";
import { type CommandContext, onTerminal } from "../run";
import { StepDisplay } from "./summary/step-display";
import { type Scope, selectorsOf } from "./selectors";

const optionsOf = ([verb]: readonly string[]): PulumiOptions => ({
  variables: { [inheritedVariable]: heldLeases().join(" ") },
  ...(verb !== "preview" && { isUpdate: true }),
});

/** Returns the output instead of showing it. */
export const quietPulumi = (stack: string, args: readonly string[], context: CommandContext) =>
  runPulumi(stack, [...args, "--color", "never"], context, optionsOf(args));

/** Leaves the user's terminal to Pulumi, which has to get Ctrl-C. */
async function onUsersTerminal(
  stack: string,
  args: readonly string[],
  context: CommandContext,
  options: PulumiOptions,
): Promise<PulumiResult> {
  // Asks for it now, while this process still has the terminal.
  await passphraseVariable(stack, context);
  return onTerminal(context, () =>
    runPulumi(stack, args, context, { ...optionsOf(args), ...options }),
  );
}

/** With Pulumi's own output. The caller shows `stderr`. */
export const attachedPulumi = (stack: string, args: readonly string[], context: CommandContext) =>
  onUsersTerminal(stack, args, context, { attached: true });

/** An update with a line for each step. The caller shows `stderr`. */
export async function briefPulumi(stack: string, args: readonly string[], context: CommandContext) {
  const display = new StepDisplay(context.say);
  return onUsersTerminal(stack, [...args, "--json", "--color", "never"], context, {
    onLine: (line) => display.add(line),
  }).finally(() => display.end());
}

export function showErrors({ stderr }: Pick<PulumiResult, "stderr">): void {
  if (stderr !== "") process.stderr.write(`${stderr}\n`);
}

/** A quiet `pulumi preview`. */
export const previewOf = (
  stack: string,
  scope: Scope,
  context: CommandContext,
  options: readonly string[] = [],
) => quietPulumi(stack, ["preview", ...options, ...selectorsOf(scope)], context);

/** A `pulumi preview` whose standard output has an event on each line. */
export function previewEvents(stack: string, options: readonly string[], context: CommandContext) {
  const args = ["preview", "--json", "--color", "never", ...options];
  const variables = { ...optionsOf(args).variables, PULUMI_ENABLE_STREAMING_JSON_PREVIEW: "true" };
  return runPulumi(stack, args, context, { variables });
}
