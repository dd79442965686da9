/** A stack's site as its files declare it. Nothing here contacts a host. */
import { layers } from "../components/layers";
import { withRenderedCharts } from "../components/releases/charts/prerender";
import { loadSite, type SiteFiles, textsOf } from "../inventory/load";
import { inventoryOf, readInventory } from "../inventory/project";
import { examine, readHosts, readSite, siteWithoutHostKeys, type Texts } from "../inventory/read";
import type { Host, Site } from "../inventory/site";
import type { CommandContext } from "./run";

/**
 * A stack's inventory and overlay.
 * @throws Error that says which stacks there are, if this one has no inventory
 */
export function filesOf(stack: string, { project, env }: CommandContext): SiteFiles {
  readInventory(project, stack);
  const overlay = env["CROFT_OVERLAY"];
  return {
    stack,
    inventory: inventoryOf(project, stack),
    ...(overlay ? { overlay } : {}),
    project,
  };
}

/** The texts of a stack without its overlay, which says where other machines than its own are. */
export const ownTextsOf = (stack: string, { project }: Pick<CommandContext, "project">): Texts => {
  readInventory(project, stack);
  return {
    ...textsOf({ stack, inventory: inventoryOf(project, stack), project }),
    chartAt: () => "chart",
  };
};

/** With what is known about its charts. One that cannot be rendered is reported by the preview. */
export const siteOfStack = (stack: string, context: CommandContext): Site =>
  withRenderedCharts(loadSite(layers, filesOf(stack, context)), context.project);

/** Without its charts, since a published one may not be in the project yet. */
export const siteBeforeLock = (stack: string, context: CommandContext): Site =>
  readSite(layers, { ...textsOf(filesOf(stack, context)), chartAt: () => "chart" });

/** Likewise, and its host keys may be missing too. */
export const unpreparedSite = (stack: string, context: CommandContext): Site =>
  siteWithoutHostKeys(
    examine(layers, { ...textsOf(filesOf(stack, context)), chartAt: () => "chart" }),
  );

/** Only its hosts, which every version of Croft declares alike. */
export const hostsOfStack = (stack: string, context: CommandContext): Host[] =>
  readHosts(layers, textsOf(filesOf(stack, context)));
