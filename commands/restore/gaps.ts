/**
 * What a backup cannot give back: files that it could not read, and files that are damaged in the
 * repository.
 */
import { counted } from "../../components/common/units";
import type { Selection } from "../../components/data/recovery/contents";
import { discard, type Restored } from "../../components/data/recovery/restore";
import { shown } from "../../inventory/one-line";
import { command } from "../../inventory/suggest";
import { quote } from "../../provider/shell-file";
import { UsageError } from "../command-line";
import { agreed } from "../run";
import type { SiteContext } from "../site";

type Checked = Pick<Restored, "name" | "unreadable" | "damaged">;

const maxListed = 50;

/** How to get the readable files of a volume, or older ones. */
export function otherWays(release: string, { name, selected }: Selection): string {
  const path = /^[\w./-]+$/.test(name + selected) ? name + selected : quote(name + selected);
  return (
    `\`${command("restore", `--release ${release} ${path} --to FOLDER`)}\` gives you all that can be read, ` +
    "and --at takes an earlier backup"
  );
}

export function listDamaged({ name, damaged = [] }: Checked, { say }: SiteContext): void {
  if (damaged.length === 0) return;
  say(`The repository has damaged data in ${counted(damaged.length, "file")} of ${name}:`);
  for (const path of damaged.slice(0, maxListed)) say(`  ${shown(name + path)}`);
  if (damaged.length > maxListed) say(`  and ${damaged.length - maxListed} more`);
}

/** The end of a sentence about a finished restore; undefined if it is complete. */
export function describeGaps(all: readonly Checked[]): string | undefined {
  const gaps = all.flatMap(({ name, unreadable, damaged = [] }) => [
    ...(unreadable === undefined ? [] : [`the backup of ${name} is incomplete`]),
    ...(damaged.length === 0
      ? []
      : [
          `${counted(damaged.length, "damaged file")} of ${name} could not be restored (docs/recovery/repositories.md#a-damaged-repository)`,
        ]),
  ]);
  return gaps.length === 0 ? undefined : gaps.join(", and ");
}

/** The files of a database fit only all together. @throws UsageError */
export function refuseIncomplete(release: string, all: readonly Selection[]): void {
  const selection = all.find(({ isLive, unreadable }) => !isLive && unreadable !== undefined);
  if (selection !== undefined)
    throw new UsageError(
      `Nothing was changed: the backup of ${selection.name} is incomplete (${selection.unreadable}). ${otherWays(release, selection)}`,
    );
}

/**
 * Names the damaged files of an unpacked backup, and offers the rest, before anything stops.
 * @returns whether to go on @throws UsageError if the rest would be inconsistent
 */
export async function acceptsDamage(
  release: string,
  all: readonly Restored[],
  yes: boolean,
  context: SiteContext,
): Promise<boolean> {
  const affected = all.filter(({ damaged = [] }) => damaged.length > 0);
  if (affected.length === 0) return true;
  for (const volume of affected) listDamaged(volume, context);
  const indivisible = affected.find(({ isLive, isFile }) => !isLive || isFile);
  if (indivisible !== undefined) {
    await discard(all, context);
    throw new UsageError(
      `Nothing was changed, since ${indivisible.name + indivisible.selected} is consistent only as a whole. ${otherWays(release, indivisible)}`,
    );
  }
  context.say("These stay as they are now, and so do the files that the backup lacks.");
  return yes || agreed(context, "restore the other files");
}
