import {
  type Folders,
  hasData,
  type Location,
  locationsWithFiles,
} from "../../components/data/volumes/live/folders";
import type { Release } from "../../components/releases/schema";
import { command } from "../../inventory/suggest";
import { UsageError } from "../command-line";

/** A volume with a size. */
export interface Volume {
  readonly release: Release;
  /** "NAMESPACE/NAME" */
  readonly claim: string;
  /** Where the inventory declares it. */
  readonly to: Location;
}

export interface Move extends Volume {
  /** Where its data are. Undefined if they have arrived already. */
  readonly from: Location | undefined;
  /** The locations whose `data` is set aside: the source, and stale copies. */
  readonly aside: readonly Location[];
  /** Whether its release has to be stopped and applied. */
  readonly restarts: boolean;
}

/** Whether the folders alone show that a volume has nothing to do with a move. */
export function isSettled({ claim, to }: Volume, folders: Folders): boolean {
  const elsewhere = [...folders].some(([location, its]) => location !== to && its.has(claim));
  return !elsewhere && folders.get(to)?.get(claim)?.content === "files";
}

/**
 * What is left to do for a volume, however far an earlier run has come. Undefined if nothing is.
 * @param current where the cluster's pods mount it; undefined if they do not
 * @throws UsageError if its data are out of reach, or if it is not certain which copy is the right
 * one
 */
export function planMove(
  volume: Volume,
  current: Location | undefined,
  folders: Folders,
  stack: string,
): Move | undefined {
  const { release, claim, to } = volume;
  const copies = locationsWithFiles(folders, claim);
  const others = copies.filter((location) => location !== to);
  const changes = current !== undefined && current !== to;
  if (changes && folders.get(current)?.get(claim) === undefined) {
    if (folders.get(to)?.get(claim)?.restored) return undefined;
    const restore = command("restore", `--release ${release.name} --stack ${stack}`);
    throw new UsageError(
      `${claim} is in use on ${current}, where its data cannot be found now; that must be in the inventory, on, and have ` +
        `its disks mounted. If the data are lost, run \`${restore}\``,
    );
  }
  // After a failed installation, no pod shows which empty folder the last `pulumi up` has recorded.
  const former = (current === undefined ? [...folders.keys()] : [current]).find(
    (location) => location !== to && hasData(folders, location, claim),
  );
  const isUnfinished = folders.get(to)?.get(claim)?.moving === true;
  if (!isUnfinished && !changes && others.length === 0 && former === undefined) return undefined;
  const inUse = current !== undefined && copies.includes(current);
  if (!inUse && copies.length > 1)
    throw new UsageError(
      `${claim} has data on ${copies.join(" and on ")}, and no pod uses any of them; rename the \`data\` folders that are stale`,
    );
  const source = inUse ? current : (copies[0] ?? former);
  const from = source === to ? undefined : source;
  const aside = [...new Set([...(former === undefined ? [] : [former]), ...others])];
  return { ...volume, from, aside, restarts: isUnfinished || changes || from !== undefined };
}
