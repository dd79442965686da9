import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError } from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { backUpRelease } from "./release";
import { acceptSizes } from "./sizes";
import { readStack } from "./stack";
import { backUpState } from "./state";

const usage = `${command("backup", "state --stack STACK")}

Puts Pulumi's state of the stack into the site's backups, with its settings and its inventory. Its secrets stay encrypted
with the stack's own passphrase. \`${command("restore", "state")}\` brings it back.

${command("backup", "--release RELEASE --stack STACK")}

Backs up one of \`backups.releases\` now, as each night does. The release stops for a moment.

${command("backup", "accept-sizes --stack STACK")}

Accepts the present size of every backup that has shrunk to less than half. The status then stops reporting it, and older
backups of a release are pruned again.

The hosts make their own backups each night. This makes one now, as root on a host: systemctl start croft-backup`;

interface BackupArgs {
  readonly stack: string;
  /** @default absent: the state is backed up */
  readonly release?: string;
  /** Nothing is backed up. @default absent */
  readonly acceptSizes?: true;
}

/** @throws UsageError */
export function parseBackup(line: readonly string[]): BackupArgs {
  const { stack, values, positionals } = parseStackLine(line, { release: { type: "string" } });
  const { release } = values;
  const words = positionals.join(" ");
  if (release === undefined && words === "accept-sizes") return { stack, acceptSizes: true };
  if (words !== (release === undefined ? "state" : ""))
    throw new UsageError("write what to back up, `state` or `--release RELEASE`");
  return { stack, ...(release !== undefined && { release }) };
}

export const backupCommand: Command<BackupArgs> = {
  usage,
  parse: parseBackup,
  work: onSite(async (args, context) => {
    if (args.acceptSizes) return acceptSizes(context);
    return args.release === undefined
      ? backUpState(await readStack(context.project, args.stack), context)
      : backUpRelease(args.release, context);
  }),
};
