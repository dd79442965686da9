import { releaseNamed } from "../../components/data/recovery/release-named";
import { refuseUnkeptInRelease } from "../../components/data/recovery/unkept";
import { withLease } from "../../components/data/recovery/with-lease";
import { command } from "../../inventory/suggest";
import { oneRelease, parseStackLine } from "../command-line";
import type { Command } from "../run";
import { onSite, type SiteContext } from "../site";

const usage = `${command("restart", "RELEASE [--stack STACK]")}

Stops all pods of a release, starts new ones, and waits until they are ready. The release is unavailable in between.
If a backup or another operation on the release is running, it waits for that first. Scheduled jobs are left alone.`;

export const restartCommand: Command<RestartArgs> = {
  usage,
  unattended: true,
  parse(line) {
    const { stack, positionals } = parseStackLine(line, {});
    return { stack, release: oneRelease(positionals) };
  },
  work: onSite(restart),
};

interface RestartArgs {
  readonly stack: string;
  readonly release: string;
}

/**
 * @returns whether the release is ready afterwards @throws UsageError before anything is stopped
 */
export async function restart(
  { stack, release: name }: RestartArgs,
  context: SiteContext,
): Promise<boolean> {
  const release = releaseNamed(context.site, name);
  return withLease({ name: "restart", stack }, release, context, async (leased) => {
    await refuseUnkeptInRelease(release, context);
    await leased.restart();
    const problem = await leased.awaitReady();
    context.say(`${name} has restarted, ${problem ? `but ${problem}` : "and is ready"}.`);
    return problem === undefined;
  });
}
