import { checkHealth, textsOf } from "../../components/health/check";
import {
  replacingVariable,
  replacementFile,
  restoredStep,
  unfinishedReplacement,
} from "../../inventory/replacement";
import { command } from "../../inventory/suggest";
import { pollUntil } from "../../provider/poll";
import { UsageError } from "../command-line";
import { attachedPulumi, upInParallel } from "../pulumi";
import { fetchCopy, withFetchedCopy } from "../restore/copy";
import type { CommandContext } from "../run";
import { onSite, siteOfStack, withSession } from "../site";
import { exportState } from "../stack-state";
import { applyAll, withStateBackup } from "../up/apply";
import { lockedSite } from "../up/lock";
import { prepareWorkstation } from "../up/prepare";
import { handOver } from "./hand-over";
import { Journal } from "./journal";
import { siteWith, writeEntries } from "./machines";
import { keysOf, ownersSteps } from "./plan";
import { answeringAmong, lineOf, propose, type ReplaceArgs } from "./propose";
import { restoreLost } from "./restore";

const READY_SECONDS = 300;

/** Leaves out the releases, and all objects that Pulumi's kubernetes plugin cannot read while the cluster is gone. */
const withoutReleases = [
  "**:Releases::releases",
  "**:LocalVolumes::volumes",
  "**$kubernetes:**",
  "**::kubernetes:**",
]
  .flatMap((urn) => ["--exclude", urn])
  .concat("--exclude-dependents");

/** The CRDs are applied again, since their refresh asks the former address of the API, and would not miss them. None is deleted. */
const withReleases = ["--yes", "--skip-preview", "--replace", "**:ReleaseCrds::*"];

/** Puts new machines in the place of hosts, with their data. @throws UsageError, InventoryError */
export async function replaceHosts(args: ReplaceArgs, given: CommandContext): Promise<boolean> {
  const { stack } = args;
  const { context } = await prepareWorkstation({ stack, options: [] }, given);
  const { project, say } = context;
  const journal = new Journal(project, stack);
  if (await continues(journal, args, context))
    say(`Continuing the replacement that ${replacementFile(stack)} records.`);
  else {
    const other = unfinishedReplacement(project, stack);
    if (other !== undefined) throw new UsageError(other);
    const replacement = await propose(args, siteOfStack(stack, context), context);
    if (replacement === undefined) return false;
    journal.write(replacement);
  }
  const { formers } = journal.read();
  let problems: string[] = [];
  const succeeded = await withStateBackup(stack, context, async () => {
    await journal
      .once(restoredStep, () => bringBackData(journal, args, context))
      .catch(({ message }: Error) => {
        throw new UsageError(`${message.trim()}\n${unfinishedReplacement(project, stack)}`);
      });
    problems = [...journal.read().gaps];
    say("\nStarting the releases.");
    if (!(await applyAll({ stack, options: withReleases, summary: false }, context)))
      throw new UsageError(
        "The data are back, but not everything has started. Remove the cause, and run this command again.",
      );
    problems.push(...(await awaitApplications(stack, context)));
    return true;
  });
  journal.remove();
  const site = siteOfStack(stack, context);
  for (const host of formers)
    say(
      [`\n${host.name} is replaced. This is left on your side:`, ...ownersSteps(site, host)].join(
        "\n  - ",
      ),
    );
  if (problems.length > 0)
    say([`\nNot everything is back; \`${command("status")}\` has more:`, ...problems].join("\n  "));
  return succeeded && problems.length === 0;
}

/** A journal stays if plain `up` has finished a replacement, and the same machine may since have been reinstalled again. */
async function continues(
  journal: Journal,
  args: ReplaceArgs,
  context: CommandContext,
): Promise<boolean> {
  if (!journal.exists || journal.read().line !== lineOf(args)) return false;
  const { done, entries } = journal.read();
  if (!done.includes(restoredStep)) return true;
  const hosts = siteOfStack(args.stack, context).hosts.filter(({ name }) => name in entries);
  return (await answeringAmong(hosts, context.env)).length === hosts.length;
}

async function bringBackData(
  journal: Journal,
  args: ReplaceArgs,
  context: CommandContext,
): Promise<void> {
  const { stack } = args;
  const { entries, keys, lost, fromCopy } = journal.read();
  await journal.once("inventory", () =>
    withSession(context.env, async (session, pool) => {
      const { hosts } = siteWith(entries, stack, context);
      await handOver(journal, stack, hosts, pool, {
        ...context,
        site: siteOfStack(stack, context),
        session,
      });
      writeEntries(entries, stack, context);
    }),
  );
  await journal.once("hosts", async () => {
    // The architecture may be another one.
    await lockedSite(stack, context);
    context.say(`\nSetting up ${Object.keys(entries).join(" and ")}, without the releases.`);
    // A key is replaced only once, since an external backup server must be given it between two runs.
    const replacing = Object.entries(
      keysOf(await exportState(stack, context), Object.keys(entries)),
    ).flatMap(([urn, key]) => (keys[urn] === key ? ["--replace", urn] : []));
    const env = { ...context.env, [replacingVariable]: "yes" };
    if (
      !(await attachedPulumi(stack, [...upInParallel, ...withoutReleases, ...replacing], {
        ...context,
        env,
      }))
    )
      throw new UsageError("`pulumi up` has failed, as shown above.");
  });
  if (lost.length === 0) return;
  const restore = onSite(async (_: ReplaceArgs, own) => {
    if (fromCopy) await journal.once("download", () => fetchCopy({ stack, yes: true }, own));
    await restoreLost(journal, args, fromCopy ? await withFetchedCopy(stack, own) : own);
    return true;
  });
  await restore(args, context);
}

/** @returns what is wrong with pods and web apps at the timeout */
async function awaitApplications(stack: string, context: CommandContext): Promise<string[]> {
  context.say("Waiting for the pods and the web apps.");
  const site = siteOfStack(stack, context);
  let problems: string[] = [];
  const check = async () => {
    const all = await checkHealth(stack, site, context.env);
    problems = textsOf(all.filter(({ topic }) => topic === "cluster" || topic === "pages"));
    return problems.length === 0;
  };
  await pollUntil(new AbortController(), READY_SECONDS, check, 3);
  return problems;
}
