/**
 * While a restore, a rollback or an import writes to a release's volumes, their nodes have a note
 * of that, and no run starts the release. The note is not in the cluster, since an import may come
 * before there is one. It is lost together with the volumes of a dead node.
 */
import { type Site, withRole } from "#inventory/site";
import { UsageError } from "#inventory/usage-error";
import { isWithin } from "#inventory/validate/mounts";
import { accessOf, type HostAccess } from "#provider/access";
import type { Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import type { VolumePart } from "../volumes/sharers";
import type { DataContext } from "./context";
import { runWatched } from "./watchdog";

const notesFolder = "/var/lib/croft/unfinished";
const script = shellScripts(__dirname, "unfinished.sh", { NOTES: notesFolder });

/** What a command writes to. */
export interface DataChange {
  /** The command line that repeats it. */
  readonly command: string;
  readonly parts: readonly VolumePart[];
}

interface Note {
  readonly command: string;
  readonly paths: readonly string[];
}

interface FoundNote extends Note {
  readonly access: HostAccess;
}

/** @param mustAnswer if not, a host that does not answer is left to its own resources to report */
async function readNotes(
  reader: Reader,
  workers: readonly HostAccess[],
  release: string,
  mustAnswer = false,
) {
  const ofWorkers = workers.map(async (access): Promise<FoundNote[]> => {
    if (access.offline === true) return [];
    const read = { text: script("read_note"), vars: { release } };
    const asking = reader.probe(access, read);
    const answer = await (mustAnswer ? asking : asking.catch(() => undefined));
    const note = answer?.facts["note"];
    return note === undefined ? [] : [{ ...(JSON.parse(note) as Note), access }];
  });
  return (await Promise.all(ofWorkers)).flat();
}

function describe(release: string, notes: readonly FoundNote[]): string {
  const { command, paths } = notes[0]!;
  const hosts = notes.map(({ access }) => access.host).join(" and ");
  return (
    `${paths.join(", ")} of ${release} may be half written, since \`${command}\` has not finished. Run that command again. ` +
    `To keep the data as they are instead, run \`sudo rm ${notesFolder}/${release}\` on ${hosts}`
  );
}

/**
 * Why a release must not start; empty if it may.
 * @param isStopped whether Croft has left it stopped, so that every host has to answer
 */
export async function unfinishedChanges(
  reader: Reader,
  workers: readonly HostAccess[],
  release: string,
  isStopped: boolean,
): Promise<string[]> {
  const notes = await readNotes(reader, workers, release, isStopped);
  return notes.length === 0 ? [] : [describe(release, notes)];
}

/** Shared volumes may be written by a host that runs no pods, which a run does not ask. */
function keepersOf(site: Site, { parts }: DataChange): HostAccess[] {
  const workers = withRole(site, "worker").filter(({ state }) => state === "present");
  const own = workers.filter(({ name }) => parts.some(({ host }) => host.name === name));
  return (own.length > 0 ? own : workers.slice(0, 1)).map(accessOf);
}

/**
 * @param paths what the next command writes anew
 * @returns the hosts that have a note
 * @throws UsageError if an unfinished command has written to anything else
 */
export async function requireRewritten(
  release: string,
  paths: readonly string[],
  { site, session }: DataContext,
): Promise<HostAccess[]> {
  const notes = await readNotes(session, withRole(site, "worker").map(accessOf), release);
  const isRewritten = (written: string) => paths.some((path) => isWithin(written, path));
  if (!notes.every((note) => note.paths.every(isRewritten)))
    throw new UsageError(describe(release, notes));
  return notes.map(({ access }) => access);
}

/**
 * Notes a change on the hosts.
 * @returns what to call once it is complete
 * @throws UsageError as `requireRewritten`
 */
export async function noteChange(
  release: string,
  change: DataChange,
  context: DataContext,
): Promise<() => Promise<void>> {
  const paths = change.parts.map(({ path }) => path);
  const formerKeepers = await requireRewritten(release, paths, context);
  const all = [...formerKeepers, ...keepersOf(context.site, change)];
  const keepers = [...new Map(all.map((access) => [access.host, access])).values()];
  const note = JSON.stringify({ command: change.command, paths } satisfies Note);
  const onKeepers = async (step: string) => {
    const text = script(step);
    for (const access of keepers)
      await runWatched(context, access, `writing to ${notesFolder}`, {
        text,
        vars: { release, note },
      });
  };
  await onKeepers("write_note");
  return () => onKeepers("remove_note");
}
