import { type Host, isNode } from "../../inventory/site";
import type { Dialogue } from "../run";
import type { Turn } from "./plan";
import type { Steps } from "./steps";
import type { Flaw } from "./whole";

export interface TurnContext extends Pick<Dialogue, "say"> {
  readonly steps: Steps;
  /** Limit of each wait. */
  readonly waitMinutes: number;
}

/** Also what a balancer needs to notice that a server is back. */
const POLL_SECONDS = 4;
/** A wait says what it is for at most this often. */
const TELL_SECONDS = 30;
/** For pods that have moved. One may need another that can run only on the drained node, so the turn goes on after this. */
const MOVE_SECONDS = 120;

/** Takes a host out of a whole site, and ends when that is whole again. @throws Error at the first step that fails */
export async function takeTurn(turn: Turn, context: TurnContext): Promise<void> {
  const { host, updates } = turn;
  const { steps } = context;
  const say = (text: string) => context.say(`${host.name}: ${text}`);
  if (updates.length > 0) {
    say("downloading");
    await steps.download(turn);
  }
  const ailing = textsOf(await untilWhole(isLacking, context));
  await steps.lock();
  await steps.begin(host, ailing);
  if (turn.drains) {
    say("draining");
    await drain(host, ailing, context);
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
    // An update can take an hour, in which another host may have failed. Its own programs may need the restart.
    await untilWhole((flaw) => isLacking(flaw) && !flaw.text.startsWith(`${host.name}:`), context);
    say(`restarting (${reasons.join("; ")})`);
    await restart(host, context);
  }
  await finishTurn(host, ailing, context);
}

/** Puts a host back to work, however far its turn has come. @param ailing what did not work before it either */
export async function finishTurn(
  host: Host,
  ailing: readonly string[],
  context: TurnContext,
): Promise<void> {
  const { steps, say } = context;
  await untilWhole(isLacking, context);
  await steps.lock();
  if (isNode(host)) await steps.changeNode(host, "admit");
  if (host.disks.length > 0) await steps.holdData(host, false);
  await steps.pause(POLL_SECONDS);
  await untilWhole((flaw) => isLacking(flaw) || !ailing.includes(flaw.text), context);
  await steps.end(host);
  say(`${host.name}: back at work`);
}

async function drain(host: Host, ailing: readonly string[], context: TurnContext): Promise<void> {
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
  const isMoving = ({ kind, text }: Flaw) => kind === "starting" && !ailing.includes(text);
  await outwait(isMoving, MOVE_SECONDS, context);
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

export const isLacking = ({ kind }: Flaw): boolean => kind === "lacking";

export const textsOf = (flaws: readonly Flaw[]): string[] => [
  ...new Set(flaws.map(({ text }) => text)),
];

/** @returns the flaws that do not count @throws Error with those that do, when the time is over */
async function untilWhole(counts: (flaw: Flaw) => boolean, context: TurnContext) {
  const flaws = await outwait(counts, context.waitMinutes * 60, context);
  const left = textsOf(flaws.filter(counts));
  if (left.length === 0) return flaws;
  const head = `The site is not whole after ${context.waitMinutes} min; \`pulumi preview\` may say why:`;
  throw new Error([head, ...left].join("\n  "));
}

/** Looks until no flaw counts, or the time is over. @returns all flaws of the last look */
async function outwait(
  counts: (flaw: Flaw) => boolean,
  seconds: number,
  { steps, say }: TurnContext,
): Promise<readonly Flaw[]> {
  let told = steps.seconds();
  const end = told + seconds;
  for (;;) {
    const flaws = await steps.flaws();
    const left = textsOf(flaws.filter(counts));
    if (left.length === 0 || steps.seconds() >= end) return flaws;
    if (steps.seconds() - told >= TELL_SECONDS) {
      told = steps.seconds();
      say(`  waiting: ${left.join("; ")}`);
    }
    await steps.pause(POLL_SECONDS);
  }
}
