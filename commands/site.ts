import { setTimeout as pause } from "node:timers/promises";
import { heldLeases } from "../components/data/lifecycle/operation";
import { stallSeconds } from "../components/data/lifecycle/watchdog";
import { duration } from "../components/common/units";
import type { Site } from "../inventory/site";
import { accessOf } from "../provider/access";
import type { Session } from "../provider/kind";
import { HostSession } from "../provider/ssh/host-session";
import { Pool } from "../provider/ssh/pool";
import { Probes } from "../provider/ssh/probes";
import { UsageError } from "./command-line";
import type { CommandContext, Dialogue } from "./run";
import { siteOfStack, unpreparedSite } from "./stack-site";
import { ownershipOf } from "./stack-state";

/** What a command needs to work on the hosts of a stack. */
export interface SiteContext extends Dialogue {
  readonly site: Site;
  readonly session: Session;
}

type SiteWork<Args> = (args: Args, context: CommandContext & SiteContext) => Promise<boolean>;

/**
 * Gives a command's work the stack's site, and connections to its hosts that end with it. It
 * refuses if a host belongs to another stack, unless the work only reads.
 */
export function onSite<Args extends { readonly stack: string }>(
  work: SiteWork<Args>,
  onlyReads: (args: Args) => boolean = () => false,
) {
  return async (args: Args, context: CommandContext): Promise<boolean> => {
    const site = siteOfStack(args.stack, context);
    return withSession(context.env, async (session) => {
      if (!onlyReads(args))
        await ownershipOf(args.stack, context).requireAll(session, site.hosts.map(accessOf));
      return work(args, { ...context, ...limitedQuestions(context), site, session });
    });
  };
}

/**
 * For a command that opens its own connections.
 * @throws UsageError if a host belongs to another stack
 */
export function requireOwnSite(stack: string, context: CommandContext): Promise<void> {
  const { hosts } = unpreparedSite(stack, context);
  const known = hosts.filter(({ hostKey }) => hostKey !== "").map(accessOf);
  return withSession(context.env, (session) =>
    ownershipOf(stack, context).requireAll(session, known),
  );
}

/** `onSite` for work that changes no host. */
export const readingSite = <Args extends { readonly stack: string }>(work: SiteWork<Args>) =>
  onSite(work, () => true);

/**
 * Gives some work connections that end with it.
 * @param progress takes the session's; by default nobody does
 */
export async function withSession<T>(
  env: NodeJS.ProcessEnv,
  work: (session: Session, pool: Pool) => Promise<T>,
  progress: (text: string) => void = () => undefined,
): Promise<T> {
  const pool = new Pool(env);
  const session = new HostSession(pool, new Probes(pool), {
    waitForHost: true,
    signal: new AbortController().signal,
    progress,
  });
  try {
    return await work(session, pool);
  } finally {
    await pool.close();
  }
}

/**
 * A question that nobody answers must not keep a release's Lease, and with it the nightly backup,
 * for ever.
 */
function limitedQuestions({ ask, askSecretly }: Dialogue): Partial<Dialogue> {
  const timeout = async () => {
    await pause(stallSeconds * 1000, undefined, { ref: false });
    throw new UsageError(
      `\nNothing was changed, since there was no answer for ${duration(stallSeconds)}.`,
    );
  };
  const limited = (prompt: (question: string) => Promise<string>) => (question: string) =>
    heldLeases().length === 0 ? prompt(question) : Promise.race([prompt(question), timeout()]);
  return {
    ...(ask && { ask: limited(ask) }),
    ...(askSecretly && { askSecretly: limited(askSecretly) }),
  };
}
