import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { readStack } from "./stack";
import { backUpState } from "./state";

const usage = `${command("backup", "state --stack STACK")}

Puts Pulumi's state of the stack into the site's backups, with its settings and its inventory. Its secrets stay encrypted
with the stack's own passphrase. \`${command("restore", "state")}\` brings it back.

The hosts make their own backups each night. This makes one now, as root on a host: systemctl start croft-backup`;

/** @throws UsageError */
export function parseBackup(line: readonly string[]): { readonly stack: string } {
  const { stack, positionals } = parseStackLine(line, {});
  if (positionals.join(" ") !== "state") throw new UsageError("write what to back up, `state`");
  return { stack };
}

export const backupCommand: Command<{ readonly stack: string }> = {
  usage,
  parse: parseBackup,
  work: onSite(async ({ stack }, context) =>
    backUpState(await readStack(context.project, stack), context),
  ),
};
