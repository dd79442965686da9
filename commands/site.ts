import { layers } from "../components/layers";
import { loadSite, type SiteFiles } from "../inventory/load";
import { inventoryOf, readInventory } from "../inventory/project";
import type { Site } from "../inventory/site";
import type { Session } from "../provider/kind";
import { HostSession } from "../provider/ssh/host-session";
import { Pool } from "../provider/ssh/pool";
import { Probes } from "../provider/ssh/probes";
import type { CommandContext, Dialogue } from "./run";

/** What a command needs to work on the hosts of a stack. */
export interface SiteContext extends Dialogue {
  readonly site: Site;
  readonly session: Session;
}

/** A stack's inventory and overlay. @throws Error that says which stacks there are, if this one has no inventory */
export function filesOf(stack: string, { project, env }: CommandContext): SiteFiles {
  readInventory(project, stack);
  const overlay = env["CROFT_OVERLAY"];
  return { inventory: inventoryOf(project, stack), ...(overlay ? { overlay } : {}), project };
}

/** Gives a command's work the stack's site, and connections to its hosts that end with it. */
export function onSite<Args extends { readonly stack: string }>(
  work: (args: Args, context: CommandContext & SiteContext) => Promise<boolean>,
) {
  return async (args: Args, context: CommandContext): Promise<boolean> => {
    const site = loadSite(layers, filesOf(args.stack, context));
    const pool = new Pool(context.env);
    const session = new HostSession(pool, new Probes(pool), {
      waitForHost: true,
      signal: new AbortController().signal,
      progress: () => undefined,
    });
    try {
      return await work(args, { ...context, site, session });
    } finally {
      await pool.close();
    }
  };
}
