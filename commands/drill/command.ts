import { loadArtifacts } from "../../artifacts/load";
import { withBuiltTags } from "../../components/addons/builds/tags";
import { command } from "../../inventory/suggest";
import {
  oneRelease,
  parseStackLine,
  skipOption,
  skippedIn,
  skipUsage,
  UsageError,
} from "../command-line";
import type { Command } from "../run";
import { onSite } from "../site";
import { drill, type DrillArgs } from "./drill";

const usage = `${command("drill", "RELEASE [--stack STACK] [--at TIME]")}

Restores the last backup of a release into a scratch namespace, and starts the release on it as the inventory declares it now.
It waits until the copy is ready, asks its web apps, runs the commands in \`backups.releases.RELEASE.check\`, and removes the copy.
The copy reaches nothing but itself and DNS, and the release keeps running. If it is interrupted, run it again.

After \`${command("update")}\`, this rehearses the upgrade. Otherwise it proves the backup.

  --at TIME  use the newest backup whose time starts with TIME, like 2026-11-30
${skipUsage}`;

/** @throws UsageError */
export function parseDrill(line: readonly string[]): DrillArgs {
  const { stack, values, positionals } = parseStackLine(line, {
    at: { type: "string" },
    ...skipOption,
  });
  const { at } = values;
  return {
    stack,
    release: oneRelease(positionals),
    ...(at !== undefined && { at }),
    ...skippedIn(values),
  };
}

export const drillCommand: Command<DrillArgs> = {
  usage,
  unattended: true,
  parse: parseDrill,
  work: onSite((args, context) => {
    // The lock file's path is relative to it.
    process.chdir(context.project);
    const { site, faults } = withBuiltTags(context.site, context.project);
    const fault = faults.find(({ path }) => path.startsWith(`releases.${args.release}.`));
    if (fault !== undefined) throw new UsageError(`${fault.path}: ${fault.reason}`);
    return drill(args, loadArtifacts(site), { ...context, site });
  }),
};
