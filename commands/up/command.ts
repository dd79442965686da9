import { namedReleasesVariable } from "../../components/releases/named-releases";
import { command } from "../../inventory/suggest";
import { parseStackLine, UsageError, yesOption } from "../command-line";
import { converge } from "../engine/converge";
import { attachedPulumi, previewEvents, showErrors } from "../engine/pulumi";
import { type Scope, selectorsOf } from "../engine/selectors";
import { parsePreview } from "../engine/summary/events";
import { renderMessage, renderSummary } from "../engine/summary/render";
import { shownMessages, showStatusLine } from "../engine/summary/screen";
import { passphraseVariable } from "../pulumi-cli";
import { agreed, type Command, type CommandContext, onTerminal } from "../run";
import { siteOfStack } from "../stack-site";
import { planPartialRun, prerequisiteAdvice, uncheckedNote } from "./named-releases";
import { prepareWorkstation } from "./prepare";
import { reportSite } from "./report";

export interface UpArgs {
  readonly stack: string;
  /** Empty for the whole site. */
  readonly releases: readonly string[];
  /** For Pulumi. */
  readonly options: readonly string[];
  /** Whether Croft's summary and lines replace Pulumi's output. */
  readonly summary: boolean;
}

const preparation = `It first does whatever is missing on this workstation: it downloads the Pulumi CLI, locks new images and charts, creates
the stack (in the folder .state, unless you use another backend), and generates the secrets that need not be chosen.`;

const releasesUsage = `With RELEASE, it is limited to these releases with their volumes, secrets, policies, routes, names, ports and backups. It refuses
if that would change what another release has in a shared resource, and names the command that works.`;

const fullUsage = `  --full   show Pulumi's own output for each resource instead. Pulumi's options imply this, except those that select
           resources, --parallel and --expect-no-changes`;

function parse(line: readonly string[], own: typeof yesOption | Record<string, never>): UpArgs {
  const end = line.includes("--") ? line.indexOf("--") : line.length;
  const { stack, values, positionals } = parseStackLine(line.slice(0, end), {
    ...own,
    full: { type: "boolean" },
  });
  const options = line.slice(end + 1);
  if (options.some((option) => /^(--stack|-s)(=|$)/.test(option)))
    throw new UsageError("write --stack before `--`");
  if (
    positionals.length > 0 &&
    options.some((option) => /^(-t|-p|--(target|exclude|parallel))/.test(option))
  )
    throw new UsageError(
      "name either releases or Pulumi's targets, and leave out --parallel with releases",
    );
  const summary = !values.full && allowsSummary(options);
  const releases = [...new Set(positionals)];
  return { stack, releases, summary, options: [...("yes" in values ? ["--yes"] : []), ...options] };
}

/** Prepares the workstation, and decides what the run concerns. @throws UsageError */
async function prepare(args: UpArgs, given: CommandContext) {
  const { stack, releases } = args;
  const { context, notes, state } = await prepareWorkstation(args, given);
  const showNotes = () => notes.forEach((note) => context.say(note));
  if (releases.length === 0)
    return { context, scope: "site" as Scope, isSelfContained: false, conclude: showNotes };
  const site = siteOfStack(stack, context);
  const { targets, isSelfContained } = planPartialRun(args, site, state);
  const env = { ...context.env, [namedReleasesVariable]: releases.join(" ") };
  const conclude = (output: string) => {
    showNotes();
    context.say(prerequisiteAdvice(args, site, output) ?? uncheckedNote(args));
  };
  return { context: { ...context, env }, scope: { targets }, isSelfContained, conclude };
}

export const previewCommand: Command<UpArgs> = {
  usage: `${command("preview", "[RELEASE...] [--stack STACK] [--full] [-- PULUMI_OPTION...]")}

Runs \`pulumi preview\`, and prints by release and host what would change, restart or be deleted. Drift is shown line by
line. It changes no host. It treats RELEASE, and prepares this workstation, as \`up\` does.

${fullUsage}`,
  parse: (line) => parse(line, {}),
  async work(args, given) {
    const { context, scope, conclude } = await prepare(args, given);
    const options = [...selectorsOf(scope), ...args.options];
    const quiet = [
      "--diff",
      "--suppress-outputs",
      ...(process.stdout.isTTY ? [] : ["--suppress-progress"]),
    ];
    const showAll = async () => {
      const result = await attachedPulumi(args.stack, ["preview", ...quiet, ...options], context);
      showErrors(result);
      return result;
    };
    const { succeeded, output } = await (args.summary
      ? printSummary(args.stack, options, context)
      : showAll());
    conclude(output);
    return succeeded;
  },
};

export const upCommand: Command<UpArgs> = {
  usage: `${command("up", "[RELEASE...] [--stack STACK] [--yes] [--full] [-- PULUMI_OPTION...]")}

Shows the preview, asks, runs \`pulumi up\` with a line for each step, and backs up the state. Then it sends a test message to
new receivers of alerts, tests the site's DNS name and certificate from this workstation, and prints the steps that are missing.

${releasesUsage}

If the Kubernetes API was unavailable at the start, a second preview and run apply the
objects that the first has skipped. The exit code is 0 only if everything is applied.

${preparation}

  --yes    do not ask for confirmation; for scripts. With RELEASE, this skips the preview unless shared resources change
${fullUsage}`,
  parse: (line) => parse(line, yesOption),
  async work(args, given) {
    const { context, scope, isSelfContained, conclude } = await prepare(args, given);
    const { stack, options, summary } = args;
    const isAgreed = options.includes("--yes");
    let previewOutput = "";
    const confirm = async () => {
      if (isAgreed && isSelfContained) return true;
      const preview = await printSummary(stack, [...selectorsOf(scope), ...options], context);
      previewOutput = preview.output;
      return preview.succeeded && (isAgreed || agreed(context, "perform this update"));
    };
    const output = summary
      ? ({ confirmation: confirm, display: "steps" } as const)
      : ({ confirmation: "pulumi", display: "full" } as const);
    const run = await converge(
      { stack, scope, isOnlyHelm: isSelfContained, options, ...output },
      context,
    );
    // The run's output has pushed the notes off the screen.
    conclude(previewOutput + run.output);
    return (
      run.succeeded && (isSelfContained || (await reportSite(args, context))) && run.isBackedUp
    );
  },
};

/** Pulumi's options that mean the same to `preview` and `up`, and are not about its output. */
const selecting =
  /^(-t|-p|--(yes|target|target-dependents|target-replace|exclude|exclude-dependents|replace|parallel|expect-no-changes))(=|$)/;

/** Whether a run with these options of Pulumi begins with a summary. */
export const allowsSummary = (options: readonly string[]) =>
  options.every((option) => !option.startsWith("-") || selecting.test(option));

/** Runs Pulumi's preview, and prints a summary of its events. */
async function printSummary(
  stack: string,
  options: readonly string[],
  context: CommandContext,
): Promise<{ readonly succeeded: boolean; readonly output: string }> {
  await passphraseVariable(stack, context);
  let seconds = 0;
  const timer = setInterval(
    () => showStatusLine(`Comparing the machines with the inventory: ${++seconds} s`),
    1000,
  );
  const ofPreview = options.filter((option) => option !== "--yes");
  // Pulumi has to get Ctrl-C.
  const { succeeded, stdout, stderr } = await onTerminal(context, () =>
    previewEvents(stack, ofPreview, context),
  ).finally(() => clearInterval(timer));
  showStatusLine("");
  const preview = parsePreview(stdout);
  for (const line of await renderSummary(preview, succeeded)) context.say(line);
  for (const diagnostic of preview.diagnostics) shownMessages.add(renderMessage(diagnostic));
  if (stderr !== "") process.stderr.write(`${stderr}\n`);
  return { succeeded, output: stdout };
}
