import { isPassphraseExported } from "../pulumi-cli";
import type { CommandContext } from "../run";
import { withSession } from "../site";
import { ensurePulumi } from "./cli";
import { lockedSite } from "./lock";
import { ensureSecrets } from "./secrets";
import { openStack } from "./stack";

/**
 * @returns the context with the passphrase of a new stack, what the user has to write down, and the
 * state
 */
export async function prepareWorkstation(
  { stack, options }: { readonly stack: string; readonly options: readonly string[] },
  given: CommandContext,
) {
  // As under the engine: paths of the lock file and of charts are relative to the project.
  process.chdir(given.project);
  await ensurePulumi(given);
  const opened = await openStack(stack, given);
  const context = { ...given, env: opened.env };
  const site = await lockedSite(stack, context);
  const isWatched = context.ask !== undefined && process.stdout.isTTY && !options.includes("--yes");
  const operator = { isWatched, isPassphraseTyped: !isPassphraseExported(given.env) };
  const notes = await withSession(context.env, (session) =>
    ensureSecrets(stack, site, operator, { ...context, session }, opened),
  );
  for (const note of notes) context.say(note);
  return { context, notes, state: opened.state };
}
