import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { parseLine, UsageError, yesOption } from "../command-line";
import type { Command, CommandContext } from "../run";
import { hostsOfStack } from "../stack-site";
import { logIn, offerToRemoveKeys } from "./logins";
import {
  awaitsPackages,
  formerKeys,
  importState,
  installPackages,
  markFinished,
  runOwnCroft,
  unfinishedStack,
  writeProject,
} from "./project";
import { parseSource, sourceForms } from "./source";
import { fetchState, type RecoverArgs } from "./states";

const usage = `${command("recover", "BACKUPS [--at TIME] [--region REGION] [--yes]")}

Brings back a site's project and its Pulumi state, in a folder that has only Croft. It asks for the passphrases of the
backups and of the stack, verifies the backup, gives this workstation's key to the hosts, and names those that are dead.
If it is interrupted, run it again. BACKUPS is one of these:

${sourceForms}

  --at TIME        use the newest state whose time starts with TIME, like 2026-11-30
  --region REGION  the region of the bucket, if its server needs one
  --yes            do not ask for confirmation, except before it runs an unverified project or removes the former workstation's key`;

interface RecoverLine extends RecoverArgs {
  /** As it was typed. */
  readonly line: readonly string[];
}

export const recoverCommand: Command<RecoverLine> = {
  usage,
  parse(line) {
    const { values, positionals } = parseLine(line, {
      at: { type: "string" },
      region: { type: "string" },
      ...yesOption,
    });
    if (positionals.length !== 1)
      throw new UsageError("name one location of the backups, like me@192.168.1.12:/srv/backups");
    return {
      source: parseSource(positionals[0]!, values.region),
      at: values.at,
      yes: values.yes ?? false,
      line,
    };
  },
  work: recover,
};

async function recover(args: RecoverLine, context: CommandContext): Promise<boolean> {
  const { project, say } = context;
  let stack = unfinishedStack(project);
  if (stack === undefined) {
    const saved = await fetchState(args, context);
    stack = saved && (await writeProject(saved, args.yes, context));
    if (stack === undefined) return false;
  } else
    say(
      `Continuing with the files of ${stack} that are already here. For another backup, use a new folder.`,
    );
  process.chdir(project);
  await importState(stack, context);
  if (awaitsPackages(project, stack)) {
    installPackages(context);
    return runOwnCroft(stack, ["recover", ...args.line], context);
  }
  const hosts = hostsOfStack(stack, context);
  const present = hosts.filter(({ state }) => state === "present");
  const lost = await logIn(present, args.yes, context);
  if (lost === undefined) return false;
  await offerToRemoveKeys(
    present.filter((host) => !lost.has(host)).map(accessOf),
    formerKeys(project),
    context,
  );
  installPackages(context);
  say(`\nThe project and the state of ${stack} are back.`);
  for (const { name, state } of hosts.filter((host) => !present.includes(host)))
    say(`${name} is declared ${state}, and does not have this workstation's key yet.`);
  for (const [{ name, user }, reason] of lost)
    say(
      `${name} ${reason}. If it is lost, run:\n  ${command("host", `replace ${name} ${user}@ADDRESS`)}`,
    );
  if (lost.size === 0 && present.length === hosts.length) markFinished(project);
  else
    say(
      "If a host comes back, or has a new address, correct the inventory and run this command again.",
    );
  return lost.size > 0 || runOwnCroft(stack, ["preview", "--stack", stack], context);
}
