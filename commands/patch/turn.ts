import { type HealthProblem, isBlocking, textsOf } from "../../components/site/health/check";
import { type Host, isNode } from "../../inventory/site";
import type { Dialogue } from "../run";
import type { Turn } from "./plan";
import type { Steps } from "./steps";

export interface TurnContext extends Pick<Dialogue, "say"> {
  readonly steps: Steps;
  /** Timeout of each wait. */
  readonly waitMinutes: number;
}

/** Also what a balancer needs to notice that a server is back. */
const POLL_SECONDS = 4;
/** A wait says what it is for at most this often. */
const PROGRESS_SECONDS = 30;
/**
 * For pods that have moved. One may need another that can run only on the drained node, so the turn
 * goes on after this.
 */
const MOVE_SECONDS = 120;

/**
 * Takes a host out of a healthy site, and ends when that is healthy again.
 * @throws Error at the first step that fails
 */
export async function takeTurn(turn: Turn, context: TurnContext): Promise<void> {
  const { host, updates } = turn;
  const { steps } = context;
  const say = (text: string) => context.say(`${host.name}: ${text}`);
  if (updates.length > 0) {
    say("downloading");
    await steps.download(turn);
  }
  const degraded = textsOf(await untilHealthy(isBlocking, context, host));
  if (turn.drains || turn.restart.length > 0) await steps.refuseUnkept(host);
  await steps.lock();
  await steps.begin(host, degraded);
  if (turn.drains) {
    say("draining");
    await drain(turn, degraded, context);
  }
  if (host.disks.length > 0) await steps.holdData(host, true);
  let reasons = turn.restart;
  if (updates.length > 0) {
    say("updating");
    const { kept, restart } = await steps.install(turn);
    for (const file of kept)
      say(`${file.replace(/\.\w+-dist$/, "")} stays as it is; the package's new one is ${file}`);
    if (restart.length > 0) reasons = restart;
  }
  if (reasons.length > 0) {
    // An update can take an hour, in which another host may have failed. Its own daemons may need
    // the restart.
    await untilHealthy((problem) => isBlocking(problem) && !isOwn(problem, host), context, host);
    await steps.refuseUnkept(host);
    say(`restarting (${reasons.join("; ")})`);
    await restart(host, context);
  }
  await finishTurn(host, degraded, context);
}

/** Whether a problem concerns this host alone. */
const isOwn = ({ text }: HealthProblem, { name }: Host) =>
  text.startsWith(`${name}:`) || text.endsWith(` on ${name}`);

/**
 * Puts a host back to work, however far its turn has come.
 * @param degraded what did not work before it either
 */
export async function finishTurn(
  host: Host,
  degraded: readonly string[],
  context: TurnContext,
): Promise<void> {
  const { steps, say } = context;
  await untilHealthy(isBlocking, context);
  await steps.lock();
  if (isNode(host)) await steps.changeNode(host, "admit");
  if (host.disks.length > 0) await steps.holdData(host, false);
  await steps.pause(POLL_SECONDS);
  await untilHealthy((problem) => isBlocking(problem) || !degraded.includes(problem.text), context);
  await steps.end(host);
  say(`${host.name}: back at work`);
}

async function drain(turn: Turn, degraded: readonly string[], context: TurnContext): Promise<void> {
  const { host, paused } = turn;
  const { steps } = context;
  try {
    await steps.changeNode(host, "drain");
  } catch (error) {
    await steps.changeNode(host, "admit");
    await steps.end(host);
    const why = (error as Error).message;
    throw new Error(`${host.name} cannot be drained, and takes pods again: ${why}`, {
      cause: error,
    });
  }
  // The other pods of a paused release may need the one that cannot move, and waiting for them
  // would only prolong the pause.
  const isPaused = (text: string) =>
    paused.some((release) => text.startsWith(`pod ${release.namespace}/`));
  const isMoving = ({ severity, text }: HealthProblem) =>
    severity === "starting" && !degraded.includes(text) && !isPaused(text);
  await waitOut(isMoving, MOVE_SECONDS, context);
}

async function restart(host: Host, { steps, waitMinutes }: TurnContext): Promise<void> {
  await steps.restart(host);
  const end = steps.seconds() + waitMinutes * 60;
  while (steps.seconds() < end) {
    await steps.pause(POLL_SECONDS);
    if (await steps.hasRestarted(host)) return;
  }
  throw new Error(`${host.name} has not come back within ${waitMinutes} min; look at its screen`);
}

/** @returns the problems that do not count @throws Error with those that do, after the timeout */
async function untilHealthy(
  counts: (problem: HealthProblem) => boolean,
  context: TurnContext,
  leaving?: Host,
) {
  const problems = await waitOut(counts, context.waitMinutes * 60, context, leaving);
  const left = textsOf(problems.filter(counts));
  if (left.length === 0) return problems;
  const head = `The site is not healthy after ${context.waitMinutes} min; \`npx croft preview\` may say why:`;
  throw new Error([head, ...left].join("\n  "));
}

/**
 * Polls until no problem counts, or the timeout has passed. @returns all problems of the last poll
 */
async function waitOut(
  counts: (problem: HealthProblem) => boolean,
  seconds: number,
  { steps, say }: TurnContext,
  leaving?: Host,
): Promise<readonly HealthProblem[]> {
  let reported = steps.seconds();
  const end = reported + seconds;
  for (;;) {
    const problems = await steps.problems(leaving);
    const left = textsOf(problems.filter(counts));
    if (left.length === 0 || steps.seconds() >= end) return problems;
    if (steps.seconds() - reported >= PROGRESS_SECONDS) {
      reported = steps.seconds();
      say(`  waiting: ${left.join("; ")}`);
    }
    await steps.pause(POLL_SECONDS);
  }
}
