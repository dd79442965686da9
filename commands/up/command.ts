import { command } from "../../inventory/suggest";
import { readStack } from "../backup/stack";
import { backUpState } from "../backup/state";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import { attachedPulumi } from "../pulumi";
import type { Command, CommandContext } from "../run";
import { onSite } from "../site";
import { ensurePulumi } from "./cli";
import { lastMile } from "./last-mile";
import { lockedSite } from "./lock";
import { ensureSecrets } from "./secrets";
import { ensureStack } from "./stack";

const preparation = `It first does whatever is missing on this workstation: it downloads the Pulumi CLI, locks new images and charts, creates
the stack (in the folder .state, unless you use another backend), and generates the secrets that need not be chosen.`;

interface UpArgs {
  readonly stack: string;
  /** For Pulumi. */
  readonly options: readonly string[];
}

function parse(
  name: string,
  line: readonly string[],
  own: typeof yesOption | Record<string, never>,
): UpArgs {
  const end = line.includes("--") ? line.indexOf("--") : line.length;
  const { stack, values, positionals } = parseStackLine(line.slice(0, end), own);
  if (positionals.length > 0)
    throw new UsageError(`${name} is for the entire site; leave out ${positionals.join(" ")}`);
  const options = line.slice(end + 1);
  if (options.some((option) => /^(--stack|-s)(=|$)/.test(option)))
    throw new UsageError("write --stack before `--`");
  return { stack, options: [...("yes" in values ? ["--yes"] : []), ...options] };
}

/** @returns the context with the passphrase of a new stack, and what the user has to write down */
async function prepare({ stack, options }: UpArgs, given: CommandContext) {
  // As under the engine: paths of the lock file and of charts are relative to the project.
  process.chdir(given.project);
  await ensurePulumi(given);
  const context = { ...given, env: await ensureStack(stack, given) };
  const site = await lockedSite(stack, context);
  const isWatched = context.ask !== undefined && process.stdout.isTTY && !options.includes("--yes");
  const notes = await ensureSecrets(stack, site, isWatched, context);
  for (const note of notes) context.say(note);
  return { context, notes };
}

export const previewCommand: Command<UpArgs> = {
  usage: `${command("preview", "[--stack STACK] [-- PULUMI_OPTION...]")}

Runs \`pulumi preview\`, and prints only the changes, field by field, and the warnings. It changes no host.

${preparation}`,
  parse: (line) => parse("preview", line, {}),
  async work(args, given) {
    const { context, notes } = await prepare(args, given);
    const quiet = [
      "--diff",
      "--suppress-outputs",
      ...(process.stdout.isTTY ? [] : ["--suppress-progress"]),
    ];
    const succeeded = await attachedPulumi(
      args.stack,
      ["preview", ...quiet, ...args.options],
      context,
    );
    for (const note of notes) context.say(note);
    return succeeded;
  },
};

export const upCommand: Command<UpArgs> = {
  usage: `${command("up", "[--stack STACK] [--yes] [-- PULUMI_OPTION...]")}

Runs \`pulumi up\`, and backs up the state. Then it tests the site's DNS name and certificate from this workstation, and
prints the steps that are missing.

${preparation}

  --yes    do not ask for confirmation; for scripts`,
  parse: (line) => parse("up", line, yesOption),
  async work(args, given) {
    const { context, notes } = await prepare(args, given);
    const succeeded = await attachedPulumi(
      args.stack,
      ["up", "--suppress-outputs", ...args.options],
      context,
    );
    // Pulumi's output has pushed them off the screen.
    for (const note of notes) context.say(note);
    return succeeded && finish(args, context);
  },
};

const finish = onSite(async ({ stack }: UpArgs, context) => {
  const { site, say } = context;
  const saved = await readStack(stack, context);
  const isBackedUp =
    site.backups === undefined ||
    (await backUpState(saved, context).catch(({ message }: Error) => {
      const again = command("backup", `state --stack ${stack}`);
      say(
        `The site is up to date, but its state is not backed up: ${message}\nRemove the cause, and run \`${again}\`.`,
      );
      return false;
    }));
  await lastMile(site, saved.state, context);
  return isBackedUp;
});
