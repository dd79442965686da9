import type { Host } from "../../../inventory/site";
import { accessOf } from "../../../provider/access";
import { shellScripts } from "../../../provider/shell-file";
import { Pool } from "../../../provider/ssh/pool";
import { rows, words } from "../../../provider/text";
import { backupConstants } from "../../backups/live/places";
import { folderConstants, sharedStorage } from "../../volumes/live/folders";
import { localDirectory } from "../../volumes/live/local-disk";
import type { DataContext } from "../context";
import { runWatched } from "../watchdog";
import { lockWaitSeconds, type Reader } from "./archives";
import type { Destination } from "./destinations";
import { placeAt, refreshShared } from "./locations";
import { mirror, routeBetween } from "./rsync";

const script = shellScripts(__dirname, "restore.sh", {
  LOCK_WAIT: lockWaitSeconds,
  ...backupConstants,
  ...folderConstants,
});

/** One backup of a release. */
export interface Source {
  /** The host that reads it. */
  readonly by: Reader;
  readonly archive: string;
  readonly namespace: string;
}

/** The functions of restore.sh, and what the error of a stall calls them. */
const steps = {
  claims_in_archive: "reading the backup",
  print_file: "reading the backup",
  measure_newer: "counting the newer files",
  make_claims: "creating the folders of the volumes",
  unpack_claims: "unpacking the backup",
  unpack_for_other_host: "unpacking the backup",
  begin_receiving: "preparing the copy",
  end_receiving: "flushing the copy",
  remove_unpacked: "removing the unpacked backup",
  exchange_claims: "exchanging the data",
};

/** Runs those functions for one backup. */
function runner({ by: { repository }, archive, namespace }: Source, context: DataContext) {
  return (host: Host, step: keyof typeof steps, more: Readonly<Record<string, string>> = {}) => {
    const vars = { repository, archive, namespace, ...more };
    return runWatched(context, accessOf(host), steps[step], { text: script(step), vars });
  };
}

const namesOf = (some: readonly Destination[]) => some.map(({ name }) => name).join(" ");

function byDirectory(all: readonly Destination[]): Destination[][] {
  const keyOf = ({ host, directory }: Destination) => `${host.name}:${directory}`;
  return [...new Set(all.map(keyOf))].map((key) => all.filter((one) => keyOf(one) === key));
}

/** The names of the volumes in a backup. */
export async function claimsIn(source: Source, context: DataContext): Promise<string[]> {
  const { stdout } = await runner(source, context)(source.by.host, "claims_in_archive");
  return rows(stdout).map((folder) => folder.split("/")[0]!);
}

/** The text of a file in a backup; empty if it has none. */
export async function fileIn(source: Source, file: string, context: DataContext): Promise<string> {
  return (await runner(source, context)(source.by.host, "print_file", { file })).stdout;
}

/** How many files of these volumes have changed since a time, in seconds since 1970, and their whole size. */
export async function newerFiles(
  source: Source,
  all: readonly Destination[],
  since: number,
  context: DataContext,
): Promise<{ files: number; bytes: number }> {
  const sum = { files: 0, bytes: 0 };
  for (const { name, host, directory } of all) {
    const vars = { directory, claim: name, since: String(since) };
    const { stdout } = await runner(source, context)(host, "measure_newer", vars);
    const [files = 0, bytes = 0] = words(stdout).map(Number);
    sum.files += files;
    sum.bytes += bytes;
  }
  return sum;
}

/** Puts each volume of the backup beside its present data. */
export async function unpack(
  source: Source,
  all: readonly Destination[],
  context: DataContext,
): Promise<void> {
  const run = runner(source, context);
  const reader = source.by.host;
  for (const { name, location, host, directory, isNew } of all) {
    if (location === sharedStorage && !isNew) continue;
    const { mountPoint = "" } = placeAt(context.site, location, `${source.namespace}/${name}`);
    await run(host, "make_claims", { directory, claims: name, mount_point: mountPoint });
  }
  for (const group of byDirectory(all.filter(({ host }) => host === reader)))
    await run(reader, "unpack_claims", { directory: group[0]!.directory, claims: namesOf(group) });
  for (const one of all.filter(({ host }) => host !== reader)) await deliver(source, one, context);
}

/** Unpacks a volume that another host has, and copies it there. */
async function deliver(
  source: Source,
  { name, host, directory }: Destination,
  context: DataContext,
): Promise<void> {
  const run = runner(source, context);
  const { by, namespace } = source;
  const here = { directory: `${localDirectory}/.restore-${namespace}-${name}`, claims: name };
  const there = { directory, claims: name };
  const below = `${namespace}/${name}/restoring/data`;
  const pool = new Pool();
  try {
    const { facts } = await run(by.host, "unpack_for_other_host", here);
    context.say(`Copying ${name} to ${host.name}.`);
    await run(host, "begin_receiving", { ...there, needed: facts["needed"]! });
    const from = { host: by.host, folder: `${here.directory}/${below}` };
    const route = routeBetween(from, { host, folder: `${directory}/${below}` }, pool);
    if (!(await mirror(route, context)).complete)
      throw new Error(`the unpacked backup of ${name} has changed meanwhile; run this again`);
    await run(host, "end_receiving", there);
  } finally {
    await pool.close();
    await run(by.host, "remove_unpacked", here);
  }
}

/** Swaps the unpacked data with the present ones. The release must be stopped. */
export async function exchange(
  source: Source,
  all: readonly Destination[],
  context: DataContext,
): Promise<void> {
  const { say } = context;
  const run = runner(source, context);
  for (const group of byDirectory(all)) {
    const { host, directory, location } = group[0]!;
    const new_claims = namesOf(group.filter(({ isNew }) => isNew));
    const { stdout } = await run(host, "exchange_claims", {
      directory,
      claims: namesOf(group),
      new_claims,
    });
    const where = location === sharedStorage && host === source.by.host ? "" : `${host.name}:`;
    for (const folder of rows(stdout))
      say(`  The former data stay in ${where}${folder} until you remove them.`);
  }
  const shared = all.filter(({ location }) => location === sharedStorage);
  await refreshShared(
    shared.map(({ name }) => `${source.namespace}/${name}`),
    context,
  );
}
