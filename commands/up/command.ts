import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import { converge } from "../engine/converge";
import { attachedPulumi, showErrors } from "../engine/pulumi";
import { agreed, type Command } from "../run";
import { prepareWorkstation } from "./prepare";
import { allowsSummary, printSummary } from "./preview";
import { reportSite } from "./report";

export interface UpArgs {
  readonly stack: string;
  /** For Pulumi. */
  readonly options: readonly string[];
  /** Whether Croft's summary replaces Pulumi's preview. */
  readonly summary: boolean;
}

const preparation = `It first does whatever is missing on this workstation: it downloads the Pulumi CLI, locks new images and charts, creates
the stack (in the folder .state, unless you use another backend), and generates the secrets that need not be chosen.`;

const fullUsage = `  --full   show Pulumi's own preview of each resource instead. Pulumi's options imply this, except those that select
           resources, --parallel and --expect-no-changes`;

function parse(
  name: string,
  line: readonly string[],
  own: typeof yesOption | Record<string, never>,
): UpArgs {
  const end = line.includes("--") ? line.indexOf("--") : line.length;
  const { stack, values, positionals } = parseStackLine(line.slice(0, end), {
    ...own,
    full: { type: "boolean" },
  });
  if (positionals.length > 0)
    throw new UsageError(`${name} is for the entire site; leave out ${positionals.join(" ")}`);
  const options = line.slice(end + 1);
  if (options.some((option) => /^(--stack|-s)(=|$)/.test(option)))
    throw new UsageError("write --stack before `--`");
  const summary = !values.full && allowsSummary(options);
  return { stack, summary, options: [...("yes" in values ? ["--yes"] : []), ...options] };
}

export const previewCommand: Command<UpArgs> = {
  usage: `${command("preview", "[--stack STACK] [--full] [-- PULUMI_OPTION...]")}

Runs \`pulumi preview\`, and prints by release and host what would change, restart or be deleted. Drift is shown line by
line. It changes no host.

${preparation}

${fullUsage}`,
  parse: (line) => parse("preview", line, {}),
  async work(args, given) {
    const { context, notes } = await prepareWorkstation(args, given);
    const quiet = [
      "--diff",
      "--suppress-outputs",
      ...(process.stdout.isTTY ? [] : ["--suppress-progress"]),
    ];
    const showAll = async () => {
      const result = await attachedPulumi(
        args.stack,
        ["preview", ...quiet, ...args.options],
        context,
      );
      showErrors(result);
      return result.succeeded;
    };
    const succeeded = await (args.summary
      ? printSummary(args.stack, args.options, context)
      : showAll());
    for (const note of notes) context.say(note);
    return succeeded;
  },
};

export const upCommand: Command<UpArgs> = {
  usage: `${command("up", "[--stack STACK] [--yes] [--full] [-- PULUMI_OPTION...]")}

Shows the preview, asks, runs \`pulumi up\`, and backs up the state. Then it sends a test message to new receivers of
alerts, tests the site's DNS name and certificate from this workstation, and prints the steps that are missing.

If the Kubernetes API was unavailable at the start, a second preview and run apply the
objects that the first has skipped. The exit code is 0 only if everything is applied.

${preparation}

  --yes    do not ask for confirmation; for scripts
${fullUsage}`,
  parse: (line) => parse("up", line, yesOption),
  async work(args, given) {
    const { context, notes } = await prepareWorkstation(args, given);
    const { stack, options, summary } = args;
    const confirm = async () =>
      (await printSummary(stack, options, context)) &&
      (options.includes("--yes") || agreed(context, "perform this update"));
    const confirmation = summary ? confirm : "pulumi";
    const { succeeded, isBackedUp } = await converge(
      { stack, scope: "site", options, confirmation },
      context,
    );
    // Pulumi's output has pushed them off the screen.
    for (const note of notes) context.say(note);
    return succeeded && (await reportSite(args, context)) && isBackedUp;
  },
};
