/** How a restore, a rollback or an import writes to volumes while nothing else does. */
import type { Release } from "../../releases/schema";
import type { DataContext } from "../lifecycle/context";
import { type DataChange, requireRewritten } from "../lifecycle/unfinished";
import { type Sharer, sharersOf, type VolumePart } from "../volumes/sharers";
import { refuseUnkeptInRelease } from "./unkept";
import { type LeasedRelease, withLease } from "./with-lease";

export interface Rewrite {
  readonly change: DataChange;
  /** @see LeasedRelease.whileStopped */
  readonly volumes: readonly string[];
  /** Runs once all writers have stopped, and leaves the data as they are. */
  prepare?(): Promise<void>;
  write(): Promise<void>;
  /** Runs while only the release itself is still stopped. */
  beforeStart?(): Promise<void>;
}

interface LeasedSharer {
  readonly leased: LeasedRelease;
  readonly parts: readonly VolumePart[];
}

type Work = () => Promise<void>;

/**
 * Prints which other releases `rewrite` will stop.
 * @throws UsageError if one of them would lose files by that, or has other half-written data
 */
export async function announceSharers(
  release: Release,
  parts: readonly VolumePart[],
  context: DataContext,
): Promise<void> {
  for (const sharer of sharersOf(context.site, release, parts)) {
    await refuseUnkeptInRelease(sharer.release, context);
    const { name } = sharer.release;
    const paths = sharer.parts.map(({ path }) => path);
    await requireRewritten(name, paths, context);
    context.say(`  ${name} stops too, since it can write to ${paths.join(" and ")}.`);
  }
}

/**
 * Stops the release and all others that can write to the same folders. If the writing fails or is
 * killed, no run starts any of them until a command has written those folders again.
 */
export async function rewrite(
  leased: LeasedRelease,
  { change, volumes, prepare, write, beforeStart }: Rewrite,
  context: DataContext,
): Promise<void> {
  const writeAmong = (sharers: readonly LeasedSharer[]) =>
    whileAllStopped(sharers, context, async () => {
      await prepare?.();
      await writeForAll([{ leased, parts: change.parts }, ...sharers], change.command, write);
    });
  const sharers = sharersOf(context.site, leased.release, change.parts);
  await withLeases(leased, sharers, context, (leasedSharers) =>
    leased.whileStopped(volumes, async () => {
      await writeAmong(leasedSharers);
      await beforeStart?.();
    }),
  );
}

function withLeases(
  own: LeasedRelease,
  [first, ...others]: readonly Sharer[],
  context: DataContext,
  work: (sharers: readonly LeasedSharer[]) => Promise<void>,
): Promise<void> {
  if (first === undefined) return work([]);
  return withLease(own.command, first.release, context, (leased) =>
    withLeases(own, others, context, (rest) => work([{ leased, parts: first.parts }, ...rest])),
  );
}

async function whileAllStopped(
  [first, ...others]: readonly LeasedSharer[],
  context: DataContext,
  work: Work,
): Promise<void> {
  if (first === undefined) return work();
  const { leased } = first;
  const next = () => whileAllStopped(others, context, work);
  if (!leased.wasStopped) return leased.whileStopped([], next);
  // Its other volumes may wait for their turn, as during `host replace`.
  await leased.stop();
  await next();
  context.say(`${leased.release.name} was stopped already; \`npx croft up\` starts it.`);
}

function writeForAll(
  [first, ...others]: readonly LeasedSharer[],
  command: string,
  work: Work,
): Promise<void> {
  if (first === undefined) return work();
  return first.leased.write({ command, parts: first.parts }, () =>
    writeForAll(others, command, work),
  );
}
