import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { backUpHosts } from "./hosts";
import { pruneBackups } from "./prune";
import { backUpRelease } from "./release";
import { acceptSizes } from "./sizes";
import { readStack } from "./stack";
import { backUpState } from "./state";

const usage = `${command("backup", "[--stack STACK]")}

Backs up everything now: the state, and as in the night each host, the cluster and the releases, which are paused briefly.
A copy in a bucket follows at its usual time.

${command("backup", "state [--stack STACK]")}

Saves the stack's Pulumi state, and the files of the project that it needs, to the site's backups. The stack's secrets stay
encrypted with its own passphrase, which also authenticates the backup. Without that, it is saved with a warning.
\`${command("recover")}\` brings back all of them, and \`${command("restore", "state")}\` the state.

${command("backup", "--release RELEASE [--stack STACK]")}

Backs up a release now, like the nightly backup. The release is paused briefly,
unless all its volumes are copied \`live\`. The backup continues on its host if this command ends. To cancel it, run this there
as root: systemctl stop 'croft-backup-RELEASE@*'

${command("backup", "accept-sizes [--stack STACK]")}

Accepts the current size of every backup that has shrunk to less than half. The status then stops reporting it, and older
backups of a release are pruned again.

${command("backup", "prune [--stack STACK] [--yes]")}

Frees space on the backup disk. It lists the unfinished backups and those that \`backups.keep\` does not keep, asks, and deletes
them. It spares the last clean backup, all backups of a series that has shrunk, \`@kept\` and the backup for a rollback.

  --yes  do not ask for confirmation; for scripts`;

interface BackupArgs {
  readonly stack: string;
  /** @default absent: the state is backed up */
  readonly release?: string;
  /** The hosts and the releases too. @default absent */
  readonly everything?: true;
  /** Nothing is backed up. @default absent */
  readonly acceptSizes?: true;
  /** Likewise. @default absent */
  readonly prune?: { readonly yes: boolean };
}

/** @throws UsageError */
export function parseBackup(line: readonly string[]): BackupArgs {
  const { stack, values, positionals } = parseStackLine(line, {
    release: { type: "string" },
    ...yesOption,
  });
  const { release } = values;
  const target = positionals.join(" ");
  if (release === undefined && target === "prune")
    return { stack, prune: { yes: values.yes ?? false } };
  if (release === undefined && target === "accept-sizes") return { stack, acceptSizes: true };
  if (release === undefined && target === "") return { stack, everything: true };
  if (target !== (release === undefined ? "state" : ""))
    throw new UsageError("write what to back up, `state` or `--release RELEASE`");
  return { stack, ...(release !== undefined && { release }) };
}

export const backupCommand: Command<BackupArgs> = {
  usage,
  parse: parseBackup,
  work: onSite(async (args, context) => {
    if (args.prune) return pruneBackups(args.prune.yes, context);
    if (args.acceptSizes) return acceptSizes(context);
    if (args.everything) {
      const saved = await backUpState(await readStack(args.stack, context), context);
      return (await backUpHosts(context)) && saved;
    }
    return args.release === undefined
      ? backUpState(await readStack(args.stack, context), context)
      : backUpRelease(args.release, context);
  }),
};
