/** Whatever would make `pulumi up` refuse the new site, before anything is stopped. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { planDataPlaces } from "../../components/releases/data/guard";
import {
  type DataPlaces,
  dataRefusals,
  storedMountsOf,
} from "../../components/releases/data/refusals";
import { inventoryOf } from "../../inventory/project";
import { proposedInventory, replacingVariable } from "../../inventory/replacement";
import type { Site } from "../../inventory/site";
import { UsageError } from "../command-line";
import { previewOf } from "../engine/pulumi";
import type { CommandContext } from "../run";
import type { SiteContext } from "../site";
import { ownTextsOf } from "../stack-site";
import { lockedSite } from "../up/lock";
import { editedInventory } from "../edit-inventory";
import type { Entries } from "./entries";
import { editsOf } from "./machines";
import { planMoves } from "./transfers";
import { lostBuilds, pinsOf, type RegistryOf } from "./versions";

const refusal = (reasons: readonly string[]) =>
  new UsageError(
    [...reasons, "Nothing was changed, since `pulumi up` would refuse the new site."].join("\n"),
  );

/**
 * @param context with the site as it was, and its dead hosts offline
 * @throws UsageError if an edit would leave data behind
 */
export async function refuseLostData(
  stack: string,
  names: readonly string[],
  stored: DataPlaces | undefined,
  { site, session }: SiteContext,
): Promise<void> {
  if (stored === undefined) return;
  const declared = planDataPlaces(site, stack);
  const { faults, volumes } = planMoves(stored.volumes, declared.volumes, names);
  if (faults.length > 0) throw refusal(faults);
  // The replacement itself brings the paths of these hosts to their declared places.
  const isElsewhere = ({ host = "" }: { readonly host?: string }) => !names.includes(host);
  const mounts = Object.fromEntries(
    Object.entries(storedMountsOf(stored, declared)).map(([key, sources]) => [
      key,
      Object.fromEntries(
        Object.entries(sources).filter(([, source]) => "claim" in source || isElsewhere(source)),
      ),
    ]),
  );
  const refusals = await dataRefusals(session, declared, { ...stored, volumes, mounts });
  if (refusals.length > 0) throw refusal(refusals.map(({ text }) => text));
}

/**
 * The repositories may get another folder on their own new machine.
 * @throws UsageError if the new site would look for them elsewhere
 */
export function refuseMovedBackups(
  { backups }: Site,
  names: readonly string[],
  stored: { readonly host: string; readonly folder: string } | undefined,
): void {
  if (stored === undefined || backups === undefined) return;
  const { to } = backups;
  const isThere = "folder" in to && to.host === stored.host;
  if (isThere && (to.folder === stored.folder || names.includes(stored.host))) return;
  throw new UsageError(
    `Nothing was changed, since the inventory also moves the backups away from ${stored.host}:${stored.folder}. ` +
      "Undo that edit of `backups.to`, run this again, and change it afterwards.",
  );
}

/**
 * Locks what the new machines need, and runs Pulumi's preview with them in a copy of the inventory.
 * @throws UsageError
 */
export async function previewNewSite(
  stack: string,
  entries: Entries,
  context: CommandContext,
): Promise<void> {
  const { project, say } = context;
  const inventory = inventoryOf(project, stack);
  const proposed = proposedInventory(stack);
  const file = join(project, proposed);
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  writeFileSync(file, editedInventory(ownTextsOf(stack, context), editsOf(entries)).text);
  process.env[replacingVariable] = proposed;
  try {
    const own = { ...context, env: { ...context.env, [replacingVariable]: proposed } };
    await lockedSite(stack, own);
    say("Previewing the site with the new machine.");
    const { succeeded, output } = await previewOf(stack, "hosts", own, [
      "--suppress-outputs",
      "--suppress-progress",
    ]);
    const diagnostics = /^Diagnostics:\n[^]*/m.exec(output)?.[0] ?? output;
    if (!succeeded) throw refusal([diagnostics.replaceAll(proposed, inventory)]);
  } finally {
    delete process.env[replacingVariable];
    rmSync(file);
  }
}

/**
 * @param context with the site as it will be
 * @throws UsageError if a `pin` names a build that is lost with its builder
 */
export async function refuseLostPins(registryOf: RegistryOf, context: SiteContext): Promise<void> {
  const faults = [];
  for (const release of context.site.releases)
    for (const container of await lostBuilds(release.name, pinsOf(release), registryOf, context))
      faults.push(
        `The build in the \`pin\` of ${release.name}/${container} is lost with its builder. Put the files of that version back into its ` +
          "folder, remove the `pin`, and run this again.",
      );
  if (faults.length > 0) throw refusal(faults);
}
