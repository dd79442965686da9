import { posix } from "node:path";
import { accessOf } from "#provider/access";
import { quote } from "#provider/shell-file";
import { Pool } from "#provider/ssh/pool";
import { rows, words } from "#provider/text";
import { sharedStorage } from "../volumes/live/folders";
import { localDirectory } from "../volumes/live/local-disk";
import { placeAt } from "../volumes/places";
import { claimFolder } from "../volumes/plan";
import { writablePathsOn } from "../volumes/writable";
import type { DataContext } from "../lifecycle/context";
import { runWatched } from "../lifecycle/watchdog";
import { isHostPath, type Selection } from "./contents";
import type { Destination } from "./destinations";
import { refreshFolder } from "./locations";
import {
  type Findings,
  type Outcome,
  restoreScript,
  type RestoreStep,
  runRestoreStep,
} from "./restore-steps";
import { mirror, routeBetween } from "./rsync";

/** What is restored, and where. */
export type Restored = Selection & Destination & { readonly namespace: string } & Findings;

/** The functions of restore.sh, and what the error of a stall calls them. */
const steps = {
  measure_newer: "counting the newer files",
  make_claim: "creating the folder of a volume",
  require_claim: "reading the folder of a volume",
  print_attached: "reading the folder of a volume",
  require_path: "reading the folder of a volume",
  begin_sending: "preparing the copy",
  remove_unpacked: "removing the unpacked backup",
  exchange_claim: "exchanging the data",
  mark_restored: "exchanging the data",
};

/**
 * Whether the backup is unpacked inside the volume, since the folder above may be on another
 * filesystem.
 */
const unpacksInside = (volume: Restored) => isHostPath(volume) || volume.isAttached === true;

/** `parent` gets the unpacked backup and what it replaces. */
function foldersOf(volume: Restored) {
  const claim = `${volume.directory}/${volume.namespace}/${volume.name}`;
  const data = isHostPath(volume) ? volume.directory : `${claim}/data`;
  return { parent: unpacksInside(volume) ? `${data}/.croft-restore` : claim, data };
}

/**
 * Whether only the files that differ are written. A file that is named always is, since damage need
 * not change its times.
 */
export const isIncremental = ({ isLive, isFile, isNew, by, host, byContent }: Restored) =>
  byContent === true || (isLive && !isFile && !isNew && by.host === host);

const hasGaps = ({ unreadable, damaged = [] }: Restored) =>
  unreadable !== undefined || damaged.length > 0;

/**
 * Whether the files stay that the backup lacks. Beside the files of a database, they would corrupt
 * it.
 */
export const keepsAdded = (volume: Restored) =>
  volume.isLive && (isHostPath(volume) || volume.selected !== "" || hasGaps(volume));

async function run(
  step: keyof typeof steps,
  volume: Restored,
  context: DataContext,
  more = {},
): Promise<string> {
  const vars = { ...foldersOf(volume), archive: volume.archive, ...more };
  return (
    await runWatched(context, accessOf(volume.host), steps[step], {
      text: restoreScript(step),
      vars,
    })
  ).stdout;
}

const runInPlace = (step: RestoreStep, volume: Restored, context: DataContext, more = {}) =>
  runRestoreStep(step, volume.host, volume, context, {
    ...foldersOf(volume),
    ...more,
    writable: isHostPath(volume) ? writablePathsOn(context.site, volume.host) : [],
    is_nfs: volume.location === sharedStorage && context.site.nfs !== undefined,
    keeps_added: keepsAdded(volume),
    by_content: volume.byContent === true,
  });

/**
 * How many files of these volumes have changed since a time, in seconds since 1970, and their whole
 * size.
 */
export async function newerFiles(
  all: readonly Restored[],
  since: number,
  context: DataContext,
): Promise<{ files: number; bytes: number }> {
  const sum = { files: 0, bytes: 0 };
  for (const volume of all) {
    const [files = 0, bytes = 0] = words(
      await run("measure_newer", volume, context, { since: String(since) }),
    ).map(Number);
    sum.files += files;
    sum.bytes += bytes;
  }
  return sum;
}

/** A `path` that is a single file is restored like a file in the folder above it. */
function withFolder(restored: Restored): Restored {
  const { name, directory, root, selected, isFile } = restored;
  if (!isFile || selected !== "") return restored;
  return {
    ...restored,
    name: posix.dirname(name),
    // The backup has followed a link, and has the file under its real name.
    directory:
      posix.basename(root) === posix.basename(name)
        ? posix.dirname(directory)
        : posix.dirname(`/${root}`),
    root: posix.dirname(root),
    selected: `/${posix.basename(root)}`,
  };
}

/** Creates the folder that gets the unpacked backup. */
async function prepare(given: Restored, context: DataContext): Promise<Restored> {
  if (!isHostPath(given)) {
    const { location, namespace, name, isNew } = given;
    const { mountPoint = "" } = placeAt(context.site, location, `${namespace}/${name}`);
    if (location === sharedStorage && !isNew) await run("require_claim", given, context);
    else await run("make_claim", given, context, { mount_point: mountPoint });
  }
  const isAttached = !isHostPath(given) && (await run("print_attached", given, context)) !== "";
  const item = { ...given, isAttached };
  if (unpacksInside(item)) await run("require_path", item, context);
  return item;
}

/**
 * Puts what is needed of the backup beside the present data.
 * @returns the volumes with what it has found
 */
export async function unpack(all: readonly Restored[], context: DataContext): Promise<Restored[]> {
  const readers = new Set(all.map(({ by }) => by.host.name));
  if (readers.size > 0) context.say(`Unpacking the backup on ${[...readers].join(" and ")}.`);
  const prepared = [];
  for (const volume of all) prepared.push(await prepare(withFolder(volume), context));
  const unpacked = [];
  for (const volume of prepared) unpacked.push(await unpackOne(volume, context));
  return unpacked;
}

async function unpackOne(volume: Restored, context: DataContext): Promise<Restored> {
  const found = await (volume.host === volume.by.host
    ? runInPlace(isIncremental(volume) ? "unpack_differences" : "unpack_all", volume, context)
    : deliver(volume, context));
  if (found.byContent)
    context.say(
      `  The disk has no room for all of ${volume.name + volume.selected} twice, so only the files whose content differs are replaced.`,
    );
  return { ...volume, ...found };
}

/** Removes what `unpack` has put beside the data. */
export async function discard(all: readonly Restored[], context: DataContext): Promise<void> {
  for (const volume of all) await runInPlace("discard", volume, context);
}

/**
 * Unpacks a volume for a host that cannot read its repository, and copies it there. Both continue
 * after an interruption.
 */
async function deliver(volume: Restored, context: DataContext): Promise<Findings> {
  const { name, namespace, host, by } = volume;
  const parent = `${localDirectory}/.restore-${namespace}-${posix.basename(name)}`;
  const atReader = { ...volume, host: by.host };
  const pool = new Pool();
  await run("begin_sending", atReader, context, { parent });
  try {
    const { mebibytes, ...found } = await runRestoreStep("unpack_all", by.host, volume, context, {
      parent,
    });
    context.say(`Copying ${name} to ${host.name}.`);
    const { target } = await runInPlace("begin_receiving", volume, context, {
      needed_mebibytes: mebibytes,
    });
    const from = { host: by.host, folder: `${parent}/restoring/data`, writable: [] };
    if (!(await mirror(routeBetween(from, { host, ...target! }, pool), context, name)).complete)
      throw new Error(`the unpacked backup of ${name} has changed meanwhile; run this again`);
    await runInPlace("end_receiving", volume, context);
    await run("remove_unpacked", atReader, context, { parent });
    return found;
  } catch (error) {
    context.say(`What is unpacked stays in ${by.host.name}:${parent} for the next attempt.`);
    throw error;
  } finally {
    await pool.close();
  }
}

/**
 * An entry point's `chown -R`, for example, reaches a backup that is unpacked inside the volume.
 */
async function unpackAgainIfChanged(volume: Restored, context: DataContext): Promise<Restored> {
  if (!unpacksInside(volume) || (await runInPlace("check_seal", volume, context)).isSealed)
    return volume;
  context.say(
    `Something has changed the unpacked backup of ${volume.name}, so it is unpacked again.`,
  );
  await discard([volume], context);
  return unpackOne(volume, context);
}

/**
 * Unpacks what the release has changed between `unpack` and its stop. Its data stay as they are.
 */
export async function catchUp(all: readonly Restored[], context: DataContext): Promise<Restored[]> {
  const caughtUp = [];
  for (const given of all) {
    const volume = await unpackAgainIfChanged(given, context);
    const now = {
      ...volume,
      ...(isIncremental(volume) && (await runInPlace("catch_up", volume, context))),
    };
    if (!now.isLive && hasGaps(now))
      throw new Error(`the repository has damaged data in ${now.name}; run this again for a list`);
    caughtUp.push(now);
  }
  return caughtUp;
}

async function replace(volume: Restored, context: DataContext): Promise<Outcome> {
  if (
    unpacksInside(volume) ||
    volume.selected !== "" ||
    isIncremental(volume) ||
    keepsAdded(volume)
  )
    return runInPlace("merge", volume, context);
  return { former: rows(await run("exchange_claim", volume, context))[0] };
}

/** Swaps the unpacked data with the present ones. The release must be stopped. */
export async function exchange(all: readonly Restored[], context: DataContext): Promise<void> {
  for (const volume of all) {
    const { name, namespace, selected, host, location, isNew } = volume;
    const { former, undo } = await replace(volume, context);
    if (isNew) await run("mark_restored", volume, context);
    const where = location === sharedStorage && host === volume.by.host ? "" : `${host.name}:`;
    if (former !== undefined)
      context.say(`  The former data stay in ${where}${former} until you remove them.`);
    if (undo !== undefined)
      context.say(
        `  That has only the replaced files. To undo the restore, which deletes the restored ones, stop the release, and run as root on ${host.name}: sh ${quote(undo)}`,
      );
    if (location === sharedStorage)
      await refreshFolder(
        (isHostPath(volume) ? name : claimFolder(context.site, `${namespace}/${name}`)) + selected,
        context,
      );
  }
}
