import { checkHealth, textsOf } from "../../components/site/health/check";
import {
  inventoryStep,
  replacementFile,
  replacingVariable,
  restoredStep,
  unfinishedReplacement,
} from "../../inventory/replacement";
import { command } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { releaseHost } from "../../provider/ownership/record";
import { pollUntil } from "../../provider/poll";
import { UsageError } from "../command-line";
import { converge, saveState } from "../engine/converge";
import type { CommandContext } from "../run";
import { type SiteContext, withSession } from "../site";
import { siteOfStack } from "../stack-site";
import { exportState } from "../stack-state";
import { lockedSite } from "../up/lock";
import { prepareWorkstation } from "../up/prepare";
import { reportSite } from "../up/report";
import { fenceFormers, finishRecovery } from "./ceph/steps";
import { giveUpFormer, handOver, lastCopyStep } from "./hand-over";
import { Journal } from "./journal";
import { siteWith, writeEntries } from "./machines";
import { keysOf, ownersSteps } from "./plan";
import { answeringAmong, lineOf, propose, type ReplaceArgs, transfersOf } from "./propose";
import { completeFolders, restoreLost } from "./restore";
import { stepsOf } from "./steps";
import { recordRestored, removeRecords, writeChosenVersions } from "./versions";

const READY_SECONDS = 300;

/**
 * The CRDs are applied again, since their refresh asks the former address of the API, and would not
 * miss them. None is deleted.
 */
const withNewCrds = ["--replace", "**:ReleaseCrds::*"];

const unknownData =
  "files outside volumes, such as /home and the paths of removed releases that had no backup";
const unsavedData = "all that no backup has, if its disks can still be read";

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
    if (journal.exists) journal.remove();
    journal.write(replacement);
  }
  await journal
    .once(restoredStep, () => bringBackData(journal, args, context))
    .catch(({ message }: Error) => {
      throw new UsageError(`${message.trim()}\n${unfinishedReplacement(project, stack)}`);
    });
  // The last backup of the project has the unfinished journal, by which a recovered project would
  // restore the data again.
  await saveState(stack, context);
  say("\nStarting the releases.");
  const { succeeded, isBackedUp } = await converge(
    { stack, scope: "site", options: withNewCrds },
    context,
  );
  if (!succeeded)
    throw new UsageError(
      "The data are back, but not everything has started. Remove the cause, and run this command again.",
    );
  const replacement = journal.read();
  await onPresentSite(stack, context, (own) => removeRecords(replacement, stack, own));
  const problems = [...replacement.gaps, ...(await awaitApplications(stack, context))];
  await finishRecovery(replacement, stack, context);
  await reportSite(args, context);
  journal.remove();
  const site = siteOfStack(stack, context);
  for (const host of replacement.formers) {
    const leftBehind = [
      ...(replacement.leftBehind[host.name] ?? []),
      ...(replacement.running.includes(host.name) ? [unknownData] : []),
      ...(replacement.dead.includes(host.name) ? [unsavedData] : []),
    ];
    const steps = ownersSteps(site, host, leftBehind);
    say([`\n${host.name} is replaced. This is left on your side:`, ...steps].join("\n  - "));
  }
  if (problems.length > 0)
    say([`\nNot everything is back; \`${command("status")}\` has more:`, ...problems].join("\n  "));
  return isBackedUp && problems.length === 0;
}

/** With the site as the inventory has it at this moment. */
const onPresentSite = (
  stack: string,
  context: CommandContext,
  work: (context: CommandContext & SiteContext) => Promise<void>,
) =>
  withSession(context.env, (session) =>
    work({ ...context, session, site: siteOfStack(stack, context) }),
  );

/**
 * A journal stays if plain `up` has finished a replacement, and the same machine may since have
 * been reinstalled again.
 */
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
  await journal.once(inventoryStep, () => takeOver(journal, stack, context));
  await journal.once("fence", () =>
    onPresentSite(stack, context, (own) => fenceFormers(journal.read(), own)),
  );
  await journal.once("hosts", () => setUpHosts(journal, stack, context));
  await onPresentSite(stack, context, async (own) => {
    await restoreLost(journal, args, own);
    await completeFolders(journal.read(), own);
    await writeChosenVersions(journal.read(), stack, own);
  });
  await lockedSite(stack, context);
  await onPresentSite(stack, context, (own) => recordRestored(journal.read(), stack, own));
}

/** Takes the data from the former machines, and writes the new ones into the inventory. */
async function takeOver(journal: Journal, stack: string, context: CommandContext): Promise<void> {
  const { entries, formers, running } = journal.read();
  const site = siteOfStack(stack, context);
  const needed = formers.filter(({ name }) => running.includes(name) && !journal.has(lastCopyStep));
  const answering = await answeringAmong(needed, context.env);
  for (const { name } of needed.filter((host) => !answering.includes(host))) {
    const transfers = transfersOf(site, [name], await exportState(stack, context));
    journal.write(await giveUpFormer(name, journal.read(), transfers, { ...context, site }));
  }
  await withSession(context.env, async (session, pool) => {
    const { hosts } = siteWith(entries, stack, context);
    await handOver(
      journal,
      stepsOf(journal.read(), stack, hosts, pool, { ...context, site, session }),
    );
    // One that has gone off since its last copy keeps its record, like a dead one.
    const retired = formers.filter(({ name }) => journal.read().running.includes(name));
    for (const former of await answeringAmong(retired, context.env))
      await releaseHost(session, accessOf(former));
  });
  journal.write({ setUpAt: Math.floor(Date.now() / 1000) });
  writeEntries(entries, stack, context);
}

async function setUpHosts(journal: Journal, stack: string, context: CommandContext): Promise<void> {
  const { entries, keys, ceph } = journal.read();
  await lockedSite(stack, context);
  context.say(`\nSetting up ${Object.keys(entries).join(" and ")}, without the releases.`);
  // A key is replaced only once, since an external backup server must be given it between two runs.
  const options = Object.entries(
    keysOf(await exportState(stack, context), Object.keys(entries), ceph),
  ).flatMap(([urn, key]) => (keys[urn] === key ? ["--replace", urn] : []));
  const env = { ...context.env, [replacingVariable]: "yes" };
  const { succeeded } = await converge({ stack, scope: "hosts", options }, { ...context, env });
  if (!succeeded) throw new UsageError("`pulumi up` has failed, as shown above.");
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
