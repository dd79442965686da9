import { parseArgs } from "node:util";
import { command, missingStack } from "../inventory/command";
import { UsageError } from "../restore/order";

export const usage = `${command("backup", "state --stack STACK")}

Puts Pulumi's state of the stack into the site's backups, with its settings and its inventory. Its secrets stay encrypted
with the stack's own passphrase. \`${command("restore", "state")}\` brings it back.

The hosts make their own backups each night. This makes one now, as root on a host: systemctl start croft-backup`;

/** @param args words after the program's name; @throws UsageError */
export function parseOrder(args: readonly string[]): { readonly stack: string } {
  const { positionals, values } = parsed(args);
  if (positionals.join(" ") !== "state")
    throw new UsageError(`write what to back up, \`state\`:\n\n${usage}`);
  if (values.stack === undefined) throw new UsageError(missingStack());
  return { stack: values.stack };
}

function parsed(args: readonly string[]) {
  try {
    const options = { stack: { type: "string" } } as const;
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
