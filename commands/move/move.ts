import { runWatched } from "../../components/data/lifecycle/watchdog";
import {
  currentLocations,
  refreshShared,
  requireWritable,
  surveyFolders,
} from "../../components/data/recovery/locations";
import { mirror, routeBetween } from "../../components/data/recovery/rsync";
import { refuseUnkeptInRelease } from "../../components/data/recovery/unkept";
import { type LeasedRelease, withLease } from "../../components/data/recovery/with-lease";
import {
  folderConstants,
  type Location,
  sharedStorage,
} from "../../components/data/volumes/live/folders";
import { isClaim, siteVolumes } from "../../components/data/volumes/model";
import { placeAt } from "../../components/data/volumes/places";
import { accessOf } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import { Pool } from "../../provider/ssh/pool";
import { UsageError } from "../command-line";
import { agreed, type CommandContext } from "../run";
import type { SiteContext } from "../site";
import type { Engine } from "./engine";
import { isSettled, type Move, planMove, type Volume } from "./plan";

export interface MoveArgs {
  readonly stack: string;
  readonly yes: boolean;
}

type Context = Pick<CommandContext, "env"> & SiteContext;
type Copy = Move & { readonly from: Location };

const script = shellScripts(__dirname, "move.sh", folderConstants);

/**
 * Moves the data of all volumes to where the inventory declares them.
 * @param leased the releases whose Leases it has already
 * @throws UsageError before anything has changed
 */
export async function move(
  args: MoveArgs,
  context: Context,
  engine: Engine,
  leased: readonly LeasedRelease[] = [],
): Promise<boolean> {
  const { stack, yes } = args;
  const { say } = context;
  const { moves, leftShared } = await findMoves(stack, context);
  // It plans again with each Lease, since the operation that it has waited for may have changed the
  // folders.
  const next = moves.find(
    ({ release }) => !leased.some((candidate) => candidate.release === release),
  )?.release;
  if (next !== undefined)
    return withLease({ name: "move", stack }, next, context, (release, leasedContext) =>
      move(args, leasedContext, engine, [...leased, release]),
    );
  if (moves.length === 0) {
    await removeBarriers(leftShared, context);
    say("All volumes are where the inventory declares them. To move one, first edit it there:");
    say("  to its node's disk   { size: 10Gi, local: true }, and a `host` for its container");
    say("  to another node      another `host`");
    say("  to another disk      { size: 10Gi, disk: /mnt/big }");
    say("  to shared storage    no `local`");
    say("A chart has `host` and `disk` beside its `chart`.");
    return true;
  }
  const copies = moves.filter((move): move is Copy => move.from !== undefined);
  const stopping = leased.filter(({ release }) =>
    moves.some((move) => move.restarts && move.release === release),
  );
  const names = stopping.map(({ release }) => release.name);
  for (const { release } of stopping) await refuseUnkeptInRelease(release, context);
  const pulls = await Promise.all(stopping.map(({ release }) => engine.check(release)));
  await requireRoom(copies, context);
  if (names.length > 0) say(await engine.preview(names));
  for (const line of moves.flatMap(describeMove)) say(line);
  if (names.length > 0)
    say(`${names.join(", ")} will be stopped for a moment, and updated as above.`);
  if (!yes && !(await agreed(context, "move them"))) return false;

  for (const pull of pulls) await pull();
  const pool = new Pool(context.env);
  try {
    for (const copy of copies) {
      say(`Copying ${copy.claim} while ${copy.release.name} runs.`);
      await step("begin_copy", copy, copy.to, context);
      await copyData(copy, pool, context);
    }
    if (names.length > 0) await engine.requireUnlocked();
    await whileAllStopped(stopping, moves, async () => {
      await copyRest(copies, pool, context);
      for (const release of stopping) await release.beginChange();
      await switchOver(moves, context);
      if (names.length === 0) return;
      say(`Running \`pulumi up\` for ${names.join(", ")}.`);
      await engine.apply(names);
    });
  } finally {
    await pool.close();
  }
  for (const move of moves) await step("end_move", move, move.to, context);
  await removeBarriers(leftShared, context);
  for (const release of stopping) {
    const problem = await release.awaitReady();
    if (problem !== undefined)
      throw new Error(`${release.release.name}: its data have moved, but ${problem}`);
  }
  say("Done. Run `npx croft up` for whatever else the inventory changes.");
  return true;
}

/** `leftShared` are the local volumes that have a folder on shared storage too. */
async function findMoves(stack: string, context: Context) {
  const { site } = context;
  const volumes = siteVolumes(site)
    .filter(isClaim)
    .map(({ release, claim, location }): Volume => ({ release, claim, to: location }));
  const folders = await surveyFolders(
    volumes.map(({ claim }) => claim),
    context,
  );
  const open = volumes.filter((volume) => !isSettled(volume, folders));
  const moves: Move[] = [];
  for (const release of new Set(open.map((volume) => volume.release))) {
    const current = await currentLocations(release, context);
    for (const volume of open.filter((volume) => volume.release === release))
      moves.push(...[planMove(volume, current.get(volume.claim), folders, stack) ?? []].flat());
  }
  const leftShared = open.filter(
    ({ claim, to }) => to !== sharedStorage && folders.get(sharedStorage)?.has(claim),
  );
  return { moves, leftShared };
}

function describeMove({ claim, from, to, aside }: Move): string[] {
  const stale = aside.filter((location) => location !== from);
  return [
    from === undefined
      ? `${claim} has its data on ${to}.`
      : `${claim} moves from ${from} to ${to}.`,
    ...stale.map((location) => `  What ${location} has of it is stale, and is set aside.`),
  ];
}

/** Runs a function of move.sh for the folder of a volume at one location. @returns its facts */
async function step(name: string, { claim, to }: Volume, location: Location, context: Context) {
  const { host, parent, mountPoint = "" } = placeAt(context.site, location, claim);
  const barrier = location === sharedStorage ? "yes" : "";
  const fillsHoles = to === sharedStorage && context.site.storage ? "yes" : "";
  const vars = { folder: parent, mount_point: mountPoint, barrier, fills_holes: fillsHoles };
  const what = `the step "${name.replaceAll("_", " ")}" in ${parent}`;
  const { facts } = await runWatched(context, accessOf(host), what, { text: script(name), vars });
  if (facts["kept"] !== undefined)
    context.say(`  The former data stay in ${host.name}:${facts["kept"]} until you remove them.`);
  return facts;
}

async function requireRoom(copies: readonly Copy[], context: Context): Promise<void> {
  const taken = new Map<Location, number>();
  for (const copy of copies) {
    const { claim, from, to } = copy;
    await requireWritable(to, claim, context);
    const { needed } = await step("measure_source", copy, from, context);
    const { room } = await step("measure_destination", copy, to, context);
    const total = (taken.get(to) ?? 0) + Number(needed);
    taken.set(to, total);
    if (total > Number(room))
      throw new UsageError(
        `${to} can spare ${room} MiB, but needs ${total} MiB with ${claim}; make room there, or choose another place`,
      );
  }
}

/** @returns whether no file has vanished meanwhile */
async function copyData({ claim, from, to }: Copy, pool: Pool, context: Context) {
  const { site } = context;
  const { host, parent } = placeAt(site, to, claim);
  const source = placeAt(site, from, claim);
  const route = routeBetween(
    { ...source, writable: [source.folder] },
    { host, folder: `${parent}/incoming`, writable: [] },
    pool,
  );
  const { complete } = await mirror(route, context, claim.split("/")[1]);
  return complete;
}

async function copyRest(copies: readonly Copy[], pool: Pool, context: Context): Promise<void> {
  for (const copy of copies) {
    context.say(`Copying the rest of ${copy.claim}.`);
    await step("prepare_last_copy", copy, copy.to, context);
    if (!(await copyData(copy, pool, context)))
      throw new Error(`something still writes to ${copy.claim}; stop that, and run this again`);
  }
}

/**
 * The source keeps its `data` until the destination has all of them, so an interruption never
 * leaves a volume without.
 */
async function switchOver(moves: readonly Move[], context: Context): Promise<void> {
  for (const move of moves) {
    if (move.from !== undefined) await step("accept_copy", move, move.to, context);
    for (const location of move.aside) await step("set_aside", move, location, context);
  }
  const shared = moves.filter(({ to, aside }) => [to, ...aside].includes(sharedStorage));
  await refreshShared(
    shared.map(({ claim }) => claim),
    context,
  );
}

async function removeBarriers(volumes: readonly Volume[], context: Context): Promise<void> {
  for (const volume of volumes) await step("remove_barrier", volume, sharedStorage, context);
}

function whileAllStopped(
  [first, ...others]: readonly LeasedRelease[],
  moves: readonly Move[],
  work: () => Promise<void>,
): Promise<void> {
  if (first === undefined) return work();
  const volumes = moves
    .filter(({ release }) => release === first.release)
    .map(({ claim }) => claim.split("/")[1]!);
  return first.whileStopped(volumes, () => whileAllStopped(others, moves, work));
}
