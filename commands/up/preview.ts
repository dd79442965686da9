import { passphraseVariable, runPulumi } from "../pulumi-cli";
import { type CommandContext, onTerminal } from "../run";
import { parsePreview } from "../engine/summary/events";
import { renderMessage, renderSummary } from "../engine/summary/render";
import { shownMessages, showStatusLine } from "../engine/summary/screen";

/** Pulumi's options that mean the same to `preview` and `up`, and are not about its output. */
const selecting =
  /^(-t|-p|--(yes|target|target-dependents|target-replace|exclude|exclude-dependents|replace|parallel|expect-no-changes))(=|$)/;

/** Whether a run with these options of Pulumi begins with a summary. */
export const allowsSummary = (options: readonly string[]) =>
  options.every((option) => !option.startsWith("-") || selecting.test(option));

/** Runs Pulumi's preview, and prints a summary of its events. */
export async function printSummary(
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
  const args = [
    "preview",
    "--json",
    "--color",
    "never",
    ...options.filter((option) => option !== "--yes"),
  ];
  const variables = { PULUMI_ENABLE_STREAMING_JSON_PREVIEW: "true" };
  // Pulumi has to get Ctrl-C.
  const { succeeded, stdout, stderr } = await onTerminal(context, () =>
    runPulumi(stack, args, context, { variables }),
  ).finally(() => clearInterval(timer));
  showStatusLine("");
  const preview = parsePreview(stdout);
  for (const line of await renderSummary(preview, succeeded)) context.say(line);
  for (const diagnostic of preview.diagnostics) shownMessages.add(renderMessage(diagnostic));
  if (stderr !== "") process.stderr.write(`${stderr}\n`);
  return { succeeded, output: stdout };
}
