/** Brings machines into an existing inventory. */
import { layers } from "../../components/layers";
import type { Edit } from "../../inventory/edit";
import { declaredInventory } from "../../inventory/include/files";
import { textsOf } from "../../inventory/load";
import { readSite } from "../../inventory/read";
import type { Host, Site } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import { editInventory, withEdits } from "../edit-inventory";
import type { Machine } from "../init/arguments";
import type { NewHost } from "../init/files";
import { inspect, type Inspected, refuseForeign } from "../init/inspect";
import { roleFaults } from "../init/fit";
import { prepare } from "../init/prepare";
import { completed, survey } from "../init/survey";
import type { CommandContext } from "../run";
import { withSession } from "../site";
import { filesOf } from "../stack-site";
import type { Entries, InventoryData } from "./entries";

export const dataOf = (stack: string, { project }: CommandContext) =>
  declaredInventory(project, stack) as InventoryData;

export const editsOf = (entries: Entries): Edit[] =>
  Object.entries(entries).map(([name, entry]) => [["hosts", name], entry]);

/** The site as it will be. @throws InventoryError */
export function siteWith(entries: Entries, stack: string, context: CommandContext): Site {
  return readSite(layers, withEdits(textsOf(filesOf(stack, context)), editsOf(entries)));
}

export function writeEntries(entries: Entries, stack: string, context: CommandContext): void {
  context.say(`Written: ${editInventory(stack, editsOf(entries), context)}`);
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
