import { detachedScript } from "../../components/data/backups/live/borg";
import { backupConstants } from "../../components/data/backups/live/places";
import { planBackups } from "../../components/data/backups/plan";
import { planReleaseBackups } from "../../components/data/backups/plan-releases";
import { unlimitedSeconds } from "../../components/data/lifecycle/watchdog";
import { releaseNamed } from "../../components/data/recovery/release-named";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import type { Command } from "../run";
import { onSite, type SiteContext } from "../site";
import { pruneBackups } from "./prune";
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

const text = shellScripts(__dirname, "hosts.sh", backupConstants)("back_up_host");

/**
 * Runs each host's nightly backup now, in turn, since the backup of a release uses the repositories
 * of several.
 * @returns whether all have succeeded
 */
async function backUpHosts({ site, session, say }: SiteContext): Promise<boolean> {
  const ofReleases = planReleaseBackups(site);
  let succeeded = true;
  for (const { host, cluster } of planBackups(site)) {
    const report = (line: string) => say(`${host.name}: ${line}`);
    if (host.state !== "present") {
      report(`skipped, since it is declared ${host.state}`);
      continue;
    }
    const releases =
      ofReleases?.by.host === host ? ofReleases.releases.map(({ name }) => name) : [];
    report(
      `backing up ${["its files", ...(cluster ? ["the cluster"] : []), ...releases].join(", ")}`,
    );
    const failure = await session
      .run(accessOf(host), { text }, { timeoutSeconds: unlimitedSeconds, onProgress: report })
      .then(
        ({ facts }) => facts["failed"],
        ({ message }: Error) => message,
      );
    report(failure === undefined ? "backed up" : `the backup has failed: ${failure}`);
    succeeded &&= failure === undefined;
  }
  return succeeded;
}

/** Runs a release's nightly backup now. @throws UsageError */
export async function backUpRelease(
  release: string,
  { site, session, say }: SiteContext,
): Promise<boolean> {
  releaseNamed(site, release);
  const plan = planReleaseBackups(site);
  if (!plan?.releases.some(({ name }) => name === release))
    throw new UsageError(
      `${release} has no backups of its own; add \`releases: { ${release}: {} }\` to \`backups\`, and run \`npx croft up\``,
    );
  say(`The backup runs on ${plan.by.host.name}, and continues there if this command ends.`);
  const { stdout, facts } = await session.run(
    accessOf(plan.by.host),
    { text: detachedScript("follow_backup"), vars: { release } },
    { timeoutSeconds: unlimitedSeconds, onProgress: say },
  );
  if ("missing" in facts)
    throw new UsageError(
      `the backups of ${release} are not set up yet; run \`npx croft up\` first`,
    );
  say(stdout.trim());
  return true;
}
