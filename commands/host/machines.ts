/** Brings machines into an existing inventory. */
import { resolve } from "node:path";
import { layers } from "../../components/layers";
import { rewrite, withValues } from "../../inventory/edit";
import { textsOf } from "../../inventory/load";
import { inventoryData } from "../../inventory/parse";
import { inventoryOf, readInventory } from "../../inventory/project";
import { readSite } from "../../inventory/read";
import type { Host, Site } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import type { Machine } from "../init/arguments";
import type { NewHost } from "../init/files";
import { inspect, type Inspected, refuseForeign } from "../init/inspect";
import { roleFaults } from "../init/fit";
import { prepare } from "../init/prepare";
import { completed, survey } from "../init/survey";
import type { CommandContext } from "../run";
import { filesOf, withSession } from "../site";
import type { Entries, InventoryData } from "./entries";

export const dataOf = (stack: string, { project }: CommandContext) =>
  inventoryData(readInventory(project, stack)) as InventoryData;

export const withEntries = (text: string, entries: Entries) =>
  withValues(
    text,
    ...Object.entries(entries).map(([name, entry]) => [["hosts", name], entry] as const),
  );

/** The site as it will be. @throws InventoryError */
export function siteWith(entries: Entries, stack: string, context: CommandContext): Site {
  const texts = textsOf(filesOf(stack, context));
  return readSite(layers, {
    ...texts,
    inventory: { ...texts.inventory, text: withEntries(texts.inventory.text, entries) },
  });
}

export function writeEntries(
  entries: Entries,
  stack: string,
  { project, say }: CommandContext,
): void {
  const file = inventoryOf(project, stack);
  rewrite(resolve(project, file), (text) => withEntries(text, entries));
  say(`Written: ${file}`);
}

/** A machine that Croft can log in to. */
export interface Prepared extends NewHost {
  readonly isNode: boolean;
  /** Those on the command line. Without any, `disks` has all empty ones. */
  readonly namedDisks: readonly string[];
  /** The sizes of its empty disks, by path. */
  readonly emptyBytes: Readonly<Record<string, number>>;
}

/**
 * Inspects and prepares machines as `init` does.
 * @param others the hosts that stay
 * @returns undefined if the user does not agree to the changes
 */
export async function prepareMachines(
  machines: readonly Machine[],
  others: readonly Host[],
  { stack, yes }: { readonly stack: string; readonly yes: boolean },
  context: CommandContext,
): Promise<Prepared[] | undefined> {
  const known = others.map(accessOf).map((access) => ({ access, given: access }));
  const inspected: Inspected[] = [];
  const isPrepared = await withSession(context.env, async (_, pool) => {
    for (const machine of machines) {
      context.say(`Inspecting ${machine.address}.`);
      inspected.push(await inspect(machine, [...known, ...inspected], pool, context));
    }
    await refuseForeign(stack, inspected, context);
    const faults = roleFaults(inspected);
    if (faults.length > 0) throw new UsageError(faults.join("\n"));
    return prepare(inspected, yes, pool, context);
  }).finally(() => inspected.forEach(({ ssh }) => ssh.close()));
  if (!isPrepared) return undefined;
  return withSession(context.env, (_, pool) =>
    Promise.all(
      inspected.map(async (machine) => {
        const found = await survey(machine, pool, context);
        return {
          ...completed(machine.host, found),
          isNode: machine.facts.node !== undefined,
          namedDisks: machine.host.disks,
          emptyBytes: found.diskBytes ?? {},
        };
      }),
    ),
  );
}
