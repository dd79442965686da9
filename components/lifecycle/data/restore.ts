import { posix } from "node:path";
import type { Host } from "../../../inventory/site";
import { accessOf } from "../../../provider/access";
import { quote, shellScripts } from "../../../provider/shell-file";
import { Pool } from "../../../provider/ssh/pool";
import { rows, words } from "../../../provider/text";
import { backupConstants } from "../../backups/live/places";
import { folderConstants, foldersScript, sharedStorage } from "../../volumes/live/folders";
import { localDirectory } from "../../volumes/live/local-disk";
import { claimFolder } from "../../volumes/plan";
import type { DataContext } from "../context";
import { sendPackage } from "../package";
import { runWatched } from "../watchdog";
import { lockWaitSeconds } from "./archives";
import { isHostPath, type Selection } from "./contents";
import type { Destination } from "./destinations";
import { placeAt, refreshFolder } from "./locations";
import { mirror, routeBetween } from "./rsync";

const script = shellScripts(__dirname, "restore.sh", { ...backupConstants, ...folderConstants });

/** What is restored, and where. */
export type Restored = Selection & Destination & { readonly namespace: string } & Findings;

/** What the steps of a restore learn about one volume. Each is absent unless it applies. */
interface Findings {
  /** Its `data` is a symbolic link, or is or contains a mount point, and so cannot be exchanged as a whole. */
  readonly isAttached?: boolean;
  /** The disk has no room for all of it twice, so only the files whose content differs are unpacked. */
  readonly byContent?: boolean;
  /** The files that the repository cannot give, as paths like `selected`. */
  readonly damaged?: readonly string[];
}

/** What a step of croft_lifecycle/restore.py returns. */
interface Outcome extends Findings {
  readonly mebibytes?: number;
  /** The folder with what was replaced. */
  readonly former?: string;
}

/** The functions of restore.sh, and what the error of a stall calls them. */
const steps = {
  measure_newer: "counting the newer files",
  make_claim: "creating the folder of a volume",
  require_claim: "reading the folder of a volume",
  print_attached: "reading the folder of a volume",
  prepare_path: "reading the folder of a volume",
  begin_sending: "preparing the copy",
  begin_receiving: "preparing the copy",
  end_receiving: "flushing the copy",
  remove_unpacked: "removing the unpacked backup",
  exchange_claim: "exchanging the data",
  mark_restored: "exchanging the data",
};

/** The same for croft_lifecycle/restore.py. */
const pythonSteps = {
  unpack_all: "unpacking the backup",
  unpack_differences: "unpacking the backup",
  unpack_elsewhere: "unpacking the backup",
  catch_up: "comparing the files",
  merge: "exchanging the data",
};

/** A stopped release does not wait long for a lock. */
const stoppedLockSeconds = 5;

/** Whether the backup is unpacked inside the volume, since the folder above may be on another filesystem. */
const unpacksInside = (one: Restored) => isHostPath(one) || one.isAttached === true;

/** `parent` gets the unpacked backup and what it replaces. */
function foldersOf(one: Restored) {
  const claim = `${one.directory}/${one.namespace}/${one.name}`;
  const data = isHostPath(one) ? one.directory : `${claim}/data`;
  return { parent: unpacksInside(one) ? `${data}/.croft-restore` : claim, data };
}

/** Whether only the files that differ are written. A file that is named always is, since damage need not change its times. */
export const isIncremental = ({ isLive, isFile, isNew, by, host, byContent }: Restored) =>
  byContent === true || (isLive && !isFile && !isNew && by.host === host);

const hasGaps = ({ unreadable, damaged = [] }: Restored) =>
  unreadable !== undefined || damaged.length > 0;

/** Whether the files stay that the backup lacks. Beside the files of a database, they would corrupt it. */
export const keepsAdded = (one: Restored) =>
  one.isLive && (isHostPath(one) || one.selected !== "" || hasGaps(one));

async function run(
  step: keyof typeof steps,
  one: Restored,
  context: DataContext,
  more = {},
): Promise<string> {
  const vars = { ...foldersOf(one), archive: one.archive, ...more };
  return (await runWatched(context, accessOf(one.host), steps[step], { text: script(step), vars }))
    .stdout;
}

async function runPython(
  step: keyof typeof pythonSteps,
  { host, by, archive, root, name, selected, isFile }: Selection & { readonly host: Host },
  context: DataContext,
  more: object,
): Promise<Outcome> {
  const mayWait = step.startsWith("unpack");
  const request = JSON.stringify({
    ...{ repository: by.repository, archive, root, selected, label: name + selected, ...more },
    is_file: isFile,
    lock_wait: mayWait ? lockWaitSeconds : stoppedLockSeconds,
    free_mebibytes: foldersScript('free_mebibytes "$1"'),
  });
  const text =
    sendPackage("restore") +
    script(`${mayWait ? "acquire_releases_lock" : "use_borg"}; run_restore`);
  const vars = { step, request };
  const { stdout } = await runWatched(context, accessOf(host), pythonSteps[step], { text, vars });
  return JSON.parse(rows(stdout).at(-1)!) as Outcome;
}

const runInPlace = (step: keyof typeof pythonSteps, one: Restored, context: DataContext) =>
  runPython(step, one, context, {
    ...foldersOf(one),
    is_nfs: one.location === sharedStorage && context.site.nfs !== undefined,
    keeps_added: keepsAdded(one),
    by_content: one.byContent === true,
  });

/** How many files of these volumes have changed since a time, in seconds since 1970, and their whole size. */
export async function newerFiles(
  all: readonly Restored[],
  since: number,
  context: DataContext,
): Promise<{ files: number; bytes: number }> {
  const sum = { files: 0, bytes: 0 };
  for (const one of all) {
    const [files = 0, bytes = 0] = words(
      await run("measure_newer", one, context, { since: String(since) }),
    ).map(Number);
    sum.files += files;
    sum.bytes += bytes;
  }
  return sum;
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
  const one = { ...given, isAttached };
  if (unpacksInside(one)) await run("prepare_path", one, context);
  return one;
}

/** Puts what is needed of the backup beside the present data. @returns the volumes with what it has found */
export async function unpack(all: readonly Restored[], context: DataContext): Promise<Restored[]> {
  const readers = new Set(all.map(({ by }) => by.host.name));
  if (readers.size > 0) context.say(`Unpacking the backup on ${[...readers].join(" and ")}.`);
  const prepared = [];
  for (const one of all) prepared.push(await prepare(one, context));
  const unpacked = [];
  for (const one of prepared) {
    const found = await (one.host === one.by.host
      ? runInPlace(isIncremental(one) ? "unpack_differences" : "unpack_all", one, context)
      : deliver(one, context));
    if (found.byContent)
      context.say(
        `  The disk has no room for all of ${one.name + one.selected} twice, so only the files whose content differs are replaced.`,
      );
    unpacked.push({ ...one, ...found });
  }
  return unpacked;
}

/** Removes what `unpack` has put beside the data. */
export async function discard(all: readonly Restored[], context: DataContext): Promise<void> {
  for (const one of all)
    await run("remove_unpacked", one, context, { parent: `${foldersOf(one).parent}/restoring` });
}

/** Creates `path` on the host that reads the backup. */
export function unpackElsewhere(
  one: Selection,
  path: string,
  context: DataContext,
): Promise<Findings> {
  const folders = { parent: posix.dirname(path), data: path };
  return runPython("unpack_elsewhere", { ...one, host: one.by.host }, context, folders);
}

/** Unpacks a volume for a host that cannot read its repository, and copies it there. */
async function deliver(one: Restored, context: DataContext): Promise<Findings> {
  const { name, namespace, host, by } = one;
  const parent = `${localDirectory}/.restore-${namespace}-${posix.basename(name)}`;
  const atReader = { ...one, host: by.host };
  const pool = new Pool();
  try {
    await run("begin_sending", atReader, context, { parent });
    const { mebibytes, ...found } = await runPython("unpack_all", atReader, context, { parent });
    context.say(`Copying ${name} to ${host.name}.`);
    await run("begin_receiving", one, context, { needed: String(mebibytes) });
    const from = { host: by.host, folder: `${parent}/restoring/data` };
    const route = routeBetween(
      from,
      { host, folder: `${foldersOf(one).parent}/restoring/data` },
      pool,
    );
    if (!(await mirror(route, context, name)).complete)
      throw new Error(`the unpacked backup of ${name} has changed meanwhile; run this again`);
    await run("end_receiving", one, context);
    return found;
  } finally {
    await pool.close();
    await run("remove_unpacked", atReader, context, { parent });
  }
}

/** Unpacks what the release has changed between `unpack` and its stop. Its data stay as they are. */
export async function catchUp(all: readonly Restored[], context: DataContext): Promise<Restored[]> {
  const caughtUp = [];
  for (const one of all) {
    const now = { ...one, ...(isIncremental(one) && (await runInPlace("catch_up", one, context))) };
    if (!now.isLive && hasGaps(now))
      throw new Error(`the repository has damaged data in ${now.name}; run this again for a list`);
    caughtUp.push(now);
  }
  return caughtUp;
}

/** @returns the folder with what was replaced, if anything was */
async function replace(one: Restored, context: DataContext): Promise<string | undefined> {
  if (unpacksInside(one) || one.selected !== "" || isIncremental(one) || keepsAdded(one))
    return (await runInPlace("merge", one, context)).former;
  return rows(await run("exchange_claim", one, context))[0];
}

/** Swaps the unpacked data with the present ones. The release must be stopped. */
export async function exchange(all: readonly Restored[], context: DataContext): Promise<void> {
  for (const one of all) {
    const { name, namespace, selected, host, location, isNew } = one;
    const former = await replace(one, context);
    if (isNew) await run("mark_restored", one, context);
    const where = location === sharedStorage && host === one.by.host ? "" : `${host.name}:`;
    if (former !== undefined)
      context.say(`  The former data stay in ${where}${former} until you remove them.`);
    if (former !== undefined && one.byContent)
      context.say(
        `  That has only the replaced files. To undo the restore, stop the release, and run as root on ${host.name}: ` +
          `cd ${quote(foldersOf(one).data)} && xargs -0r rm -rf <${quote(`${former}.written`)} && cp -a ${quote(`${former}/.`)} .`,
      );
    if (location === sharedStorage)
      await refreshFolder(
        (isHostPath(one) ? name : claimFolder(context.site, `${namespace}/${name}`)) + selected,
        context,
      );
  }
}
