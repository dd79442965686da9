import { command } from "../../inventory/suggest";
import {
  oneRelease,
  parseStackLine,
  skipOption,
  skippedIn,
  skipUsage,
  UsageError,
  yesOption,
} from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { projectOf } from "./project";
import { rollback, type RollbackArgs } from "./rollback";

const usage = `${command("rollback", "RELEASE [--stack STACK] [--at TIME] [--with-paths | --without-paths] [--yes]")}

Brings back the versions and the data that a release had before its last upgrade. It restores the backup that \`npx croft up\` made
then, writes its versions into the inventory and the lock file, and runs \`pulumi up\` for that release alone. The newer data are
kept beside the restored ones. If it is interrupted, run it again.

  --at TIME        go back to the newest backup whose time starts with TIME, like 2026-11-30
  --with-paths     restore the \`path\` volumes that are not backed up \`live\` too, with what others have written there
  --without-paths  leave those as they are. Without either option, it asks
  --yes            do not ask for confirmation; for scripts
${skipUsage}`;

/** @throws UsageError */
export function parseRollback(line: readonly string[]): RollbackArgs {
  const { stack, values, positionals } = parseStackLine(line, {
    at: { type: "string" },
    "with-paths": { type: "boolean" },
    "without-paths": { type: "boolean" },
    ...skipOption,
    ...yesOption,
  });
  const { at, yes = false, "with-paths": withPaths, "without-paths": withoutPaths } = values;
  if (withPaths && withoutPaths)
    throw new UsageError("--with-paths and --without-paths exclude each other; leave out one");
  return {
    stack,
    release: oneRelease(positionals),
    ...(at !== undefined && { at }),
    ...((withPaths ?? withoutPaths) && { withPaths: withPaths === true }),
    ...skippedIn(values),
    yes,
  };
}

export const rollbackCommand: Command<RollbackArgs> = {
  usage,
  parse: parseRollback,
  work: onSite((args, context) => rollback(args, context, projectOf(args.stack, context))),
};
