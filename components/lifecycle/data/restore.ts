import { posix } from "node:path";
import type { Host } from "../../../inventory/site";
import { accessOf } from "../../../provider/access";
import { shellScripts } from "../../../provider/shell-file";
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
export type Restored = Selection & Destination & { readonly namespace: string };

/** The functions of restore.sh, and what the error of a stall calls them. */
const steps = {
  measure_newer: "counting the newer files",
  make_claim: "creating the folder of a volume",
  require_claim: "reading the folder of a volume",
  prepare_path: "reading the folder of a volume",
  begin_sending: "preparing the copy",
  begin_receiving: "preparing the copy",
  end_receiving: "flushing the copy",
  remove_unpacked: "removing the unpacked backup",
  exchange_claim: "exchanging the data",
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

/** `parent` gets the unpacked backup and what it replaces. That of a `path` is inside it, since it may be a mount point. */
function foldersOf(one: Restored) {
  const parent = isHostPath(one)
    ? `${one.directory}/.croft-restore`
    : `${one.directory}/${one.namespace}/${one.name}`;
  return { parent, data: isHostPath(one) ? one.directory : `${parent}/data` };
}

/** Whether only the files that differ are written. A file that is named always is, since damage need not change its times. */
export const isIncremental = ({ isLive, isFile, isNew, by, host }: Restored) =>
  isLive && !isFile && !isNew && by.host === host;

/** Whether the files stay that the backup lacks. Beside the files of a database, they would corrupt it. */
export const keepsAdded = (one: Restored) => one.isLive && (isHostPath(one) || one.selected !== "");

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
  { host, by, archive, root, name, selected }: Selection & { readonly host: Host },
  context: DataContext,
  more: object,
): Promise<string> {
  const mayWait = step.startsWith("unpack");
  const request = JSON.stringify({
    ...{ repository: by.repository, archive, root, selected, label: name + selected, ...more },
    lock_wait: mayWait ? lockWaitSeconds : stoppedLockSeconds,
    free_mebibytes: foldersScript('free_mebibytes "$1"'),
  });
  const text =
    sendPackage("restore") +
    script(`${mayWait ? "acquire_releases_lock" : "use_borg"}; run_restore`);
  return (
    await runWatched(context, accessOf(host), pythonSteps[step], { text, vars: { step, request } })
  ).stdout;
}

const runInPlace = (step: keyof typeof pythonSteps, one: Restored, context: DataContext) =>
  runPython(step, one, context, {
    ...foldersOf(one),
    is_nfs: one.location === sharedStorage && context.site.nfs !== undefined,
    keeps_added: keepsAdded(one),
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

/** Puts what is needed of the backup beside the present data. */
export async function unpack(all: readonly Restored[], context: DataContext): Promise<void> {
  const readers = new Set(all.map(({ by }) => by.host.name));
  if (readers.size > 0) context.say(`Unpacking the backup on ${[...readers].join(" and ")}.`);
  for (const one of all) {
    if (isHostPath(one)) await run("prepare_path", one, context);
    else if (one.location === sharedStorage && !one.isNew) await run("require_claim", one, context);
    else {
      const { mountPoint = "" } = placeAt(
        context.site,
        one.location,
        `${one.namespace}/${one.name}`,
      );
      await run("make_claim", one, context, { mount_point: mountPoint });
    }
  }
  for (const one of all) {
    if (one.host !== one.by.host) await deliver(one, context);
    else await runInPlace(isIncremental(one) ? "unpack_differences" : "unpack_all", one, context);
  }
}

/** Creates `path` on the host that reads the backup. */
export async function unpackElsewhere(
  one: Selection,
  path: string,
  context: DataContext,
): Promise<void> {
  const folders = { parent: posix.dirname(path), data: path };
  await runPython("unpack_elsewhere", { ...one, host: one.by.host }, context, folders);
}

/** Unpacks a volume for a host that cannot read its repository, and copies it there. */
async function deliver(one: Restored, context: DataContext): Promise<void> {
  const { name, namespace, host, by } = one;
  const parent = `${localDirectory}/.restore-${namespace}-${posix.basename(name)}`;
  const atReader = { ...one, host: by.host };
  const pool = new Pool();
  try {
    await run("begin_sending", atReader, context, { parent });
    const needed = (await runPython("unpack_all", atReader, context, { parent })).trim();
    context.say(`Copying ${name} to ${host.name}.`);
    await run("begin_receiving", one, context, { needed });
    const from = { host: by.host, folder: `${parent}/restoring/data` };
    const route = routeBetween(
      from,
      { host, folder: `${foldersOf(one).parent}/restoring/data` },
      pool,
    );
    if (!(await mirror(route, context, name)).complete)
      throw new Error(`the unpacked backup of ${name} has changed meanwhile; run this again`);
    await run("end_receiving", one, context);
  } finally {
    await pool.close();
    await run("remove_unpacked", atReader, context, { parent });
  }
}

/** Unpacks what the release has changed between `unpack` and its stop. Its data stay as they are. */
export async function catchUp(all: readonly Restored[], context: DataContext): Promise<void> {
  for (const one of all.filter(isIncremental)) await runInPlace("catch_up", one, context);
}

/** Swaps the unpacked data with the present ones. The release must be stopped. */
export async function exchange(all: readonly Restored[], context: DataContext): Promise<void> {
  for (const one of all) {
    const { name, namespace, selected, host, location, isNew } = one;
    const former =
      isHostPath(one) || selected !== "" || isIncremental(one)
        ? await runInPlace("merge", one, context)
        : await run("exchange_claim", one, context, { is_new: isNew ? "yes" : "" });
    const where = location === sharedStorage && host === one.by.host ? "" : `${host.name}:`;
    for (const folder of rows(former))
      context.say(`  The former data stay in ${where}${folder} until you remove them.`);
    if (location === sharedStorage)
      await refreshFolder(
        (isHostPath(one) ? name : claimFolder(context.site, `${namespace}/${name}`)) + selected,
        context,
      );
  }
}
