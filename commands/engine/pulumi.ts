/** The two ways in which commands start Pulumi's engine. Both pass on the Leases that the command has. */
import { heldLeases, inheritedVariable } from "../../components/lifecycle";
import { passphraseVariable, type PulumiResult, runPulumi } from "../pulumi-cli";
import { type CommandContext, onTerminal } from "../run";
import { type Scope, selectorsOf } from "./selectors";

const leases = () => ({ [inheritedVariable]: heldLeases().join(" ") });

/** Returns the output instead of showing it. */
export const quietPulumi = (stack: string, args: readonly string[], context: CommandContext) =>
  runPulumi(stack, [...args, "--color", "never"], context, { variables: leases() });

/** Runs on the user's terminal. The caller shows `stderr`. */
export async function attachedPulumi(
  stack: string,
  args: readonly string[],
  context: CommandContext,
): Promise<PulumiResult> {
  // Asks for it now, while this process still has the terminal.
  await passphraseVariable(stack, context);
  // Pulumi gets Ctrl-C too, and needs time to save the state.
  const wait = () => undefined;
  process.on("SIGINT", wait);
  try {
    return await onTerminal(context, () =>
      runPulumi(stack, args, context, { attached: true, variables: leases() }),
    );
  } finally {
    process.off("SIGINT", wait);
  }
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
