import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { engineOf } from "./engine";
import { move, type MoveArgs } from "./move";

const usage = `${command("move", "[--stack STACK] [--yes]")}

Moves the data of volumes to where the inventory now declares them. First add or remove \`local: true\` in a volume, or change
the \`host\` or \`disk\` of a local volume or a chart. The command copies the data while the release runs, stops it, copies the rest,
and starts it with a \`pulumi up\` of that release alone. The old copy is kept. If it is interrupted, run it again.

  --yes  do not ask for confirmation; for scripts`;

/** @throws UsageError */
export function parseMove(line: readonly string[]): MoveArgs {
  const { stack, values, positionals } = parseStackLine(line, yesOption);
  if (positionals.length > 0)
    throw new UsageError(
      `the inventory says what moves, and where to; edit it, and leave out ${positionals.join(" ")}`,
    );
  return { stack, yes: values.yes ?? false };
}

export const moveCommand: Command<MoveArgs> = {
  usage,
  parse: parseMove,
  work: onSite((args, context) => move(args, context, engineOf(args.stack, context))),
};
