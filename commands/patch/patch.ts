import { isBlocking, textsOf } from "../../components/site/health/check";
import { describePause, isPresent } from "../../components/site/health/duties";
import type { Host, Site } from "../../inventory/site";
import { didYouMean } from "../../inventory/suggest";
import { UnreachableError } from "../../provider/ssh/errors";
import { UsageError } from "../command-line";
import { agreed, type Dialogue } from "../run";
import { isDue, planPatch, type Turn } from "./plan";
import type { Steps } from "./steps";
import type { Survey } from "./survey";
import { finishTurn, takeTurn, type TurnContext } from "./turn";

/** What the command line asks for. */
export interface PatchArgs {
  readonly stack: string;
  /** Names of hosts. Empty: all of them. */
  readonly hosts: readonly string[];
  /** Security updates alone. */
  readonly security: boolean;
  /** Timeout of each wait. */
  readonly waitMinutes: number;
  /** Nobody is asked. */
  readonly yes: boolean;
}

export interface PatchContext extends Dialogue {
  readonly site: Site;
  readonly steps: Steps;
}

/**
 * Shows the updates, asks, and takes one host after another.
 * @returns whether all hosts that are meant and present have their updates
 * @throws UsageError
 */
export async function patch(args: PatchArgs, context: PatchContext): Promise<boolean> {
  const { site, steps, say } = context;
  refuseNames(args.hosts, site);
  const isMeant = ({ name }: Host) => args.hosts.length === 0 || args.hosts.includes(name);
  const all = await surveyAll(args, context);
  const surveys = all.filter(({ host }) => isMeant(host));
  const begun = all.filter(({ unfinished }) => unfinished !== undefined);
  const { turns, refused } = planPatch(site, surveys);
  const lines = [
    ...site.hosts
      .filter((host) => isMeant(host) && !isPresent(host))
      .map(({ name, state }) => `${name}: left out, since it is declared ${state}`),
    ...refused,
    ...surveys.flatMap((survey) => renderRemarks(survey, args.security)),
    ...begun.map(
      ({ host }) => `${host.name}: the last run stopped here; it goes back to work first`,
    ),
    ...renderTurns(turns),
  ];
  for (const line of lines) say(line);
  const isComplete = refused.length === 0 && surveys.every(({ stale }) => stale === undefined);
  if (turns.length + begun.length === 0) return isComplete;
  const problems = await steps.problems();
  for (const text of textsOf(problems)) say(`Not healthy now: ${text}`);
  if (problems.some(isBlocking)) say("No host is taken down before the platform is healthy.");
  if (!args.yes && !(await agreed(context, "do it"))) return false;
  return (await perform(begun, turns, { steps, say, waitMinutes: args.waitMinutes })) && isComplete;
}

function refuseNames(wanted: readonly string[], { hosts }: Site): void {
  const names = hosts.map(({ name }) => name);
  for (const name of wanted) {
    const host = hosts[names.indexOf(name)];
    if (host === undefined)
      throw new UsageError(`there is no host ${name}; ${didYouMean(name, names)}`);
    if (!isPresent(host))
      throw new UsageError(
        `${name} is declared "state: ${host.state}"; remove that line and run \`npx croft up\` first`,
      );
  }
}

/** Also those that are not named: the last run may have stopped at one of them. */
async function surveyAll({ security }: PatchArgs, { site, steps, say }: PatchContext) {
  await steps.lock().catch((error: unknown) => {
    if (!(error instanceof UnreachableError)) throw error;
    const advice = 'Nothing was changed. Bring that host back, or declare it "state: offline".';
    throw new UsageError(`${error.message}\n${advice}`);
  });
  say("Reading the package lists.");
  const surveys = site.hosts.filter(isPresent).map((host) => steps.survey(host, security));
  // Work that is still under way when the command ends would connect again.
  await Promise.allSettled(surveys);
  return Promise.all(surveys);
}

async function perform(begun: readonly Survey[], turns: readonly Turn[], context: TurnContext) {
  const jobs = [
    ...begun.map(({ host, unfinished = [] }) => ({
      name: host.name,
      work: () => finishTurn(host, unfinished, context),
    })),
    ...turns.map((turn) => ({ name: turn.host.name, work: () => takeTurn(turn, context) })),
  ];
  for (const [n, { name, work }] of jobs.entries()) {
    try {
      await work();
    } catch (error) {
      const rest = jobs.slice(n).flatMap((job) => (job.name === name ? [] : [job.name]));
      const untouched = rest.length === 0 ? "" : `, before ${rest.join(", ")}`;
      context.say((error as Error).message);
      context.say(`Stopped at ${name}${untouched}. The same command continues from there.`);
      return false;
    }
  }
  return true;
}

/** What a person should know about a host, whether it has a turn or not. */
function renderRemarks(survey: Survey, security: boolean): string[] {
  const { host, stale, staying, unfinished } = survey;
  return [
    stale !== undefined && `updates may be missing, since a package list is old: ${stale}`,
    staying.length > 0 &&
      `held or kept back, and not updated: ${staying.join(" ")}; \`apt full-upgrade\` there installs those that need another package removed`,
    !unfinished && !isDue(survey) && (security ? "no security updates" : "no updates"),
  ].flatMap((text) => (text ? [`${host.name}: ${text}`] : []));
}

/**
 * What is shown before the question. Hosts of a class mostly get the same updates, which are listed
 * once.
 */
function renderTurns(turns: readonly Turn[]): string[] {
  const lines = turns.flatMap((turn, n) => {
    const first = turns.find((other) => listOf(other).join() === listOf(turn).join())!;
    const isRepeated = first !== turn && turn.updates.length > 1;
    const when = turn.restart.length > 0 ? "while it restarts" : "if it restarts";
    const pause = turn.drains && describePause(turn.paused);
    const details = [
      ...(isRepeated ? [`the same as ${first.host.name}`] : listOf(turn)),
      ...turn.interruptions.map(
        (text) => `! ${text === pause ? "while it is drained" : when}, ${text}`,
      ),
    ];
    return [`${n + 1}. ${headOf(turn)}`, ...details.map((line) => `     ${line}`)];
  });
  return turns.some(({ drains }) => drains)
    ? [...lines, "An application with a single pod is unavailable until that pod runs again."]
    : lines;
}

function headOf({ host, drains, updates: { length }, restart }: Turn): string {
  const acts = [
    drains && "drain",
    length > 0 && `${length} ${length === 1 ? "update" : "updates"}`,
    restart.length > 0
      ? `restart (${restart.join("; ")})`
      : "restart only if an update asks for it",
  ];
  return `${host.name}: ${acts.filter(Boolean).join(", ")}`;
}

function listOf({ updates }: Turn): string[] {
  return updates.map(({ name, from = "(new)", to }) => `${name} ${from} -> ${to}`).sort();
}
