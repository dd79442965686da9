/** Chooses the backups that lost volumes come from. */
import { timeInName } from "../../components/data/backups/live/places";
import { duration } from "../../components/common/units";
import type { Archive } from "../../components/data/recovery/archives";
import type { StoredBackup } from "../../components/data/recovery/repositories";
import { isInFolders } from "../../components/data/volumes/backup-modes";
import { siteVolumes, volumeNamed } from "../../components/data/volumes/model";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import { UsageError } from "../command-line";
import type { Dialogue } from "../run";
import { table } from "../table";
import { type Backups, doubtOf } from "./backups";
import type { Choice, Replacement } from "./journal";
import { confirm } from "../questions";
import {
  allClaims,
  archivedName,
  type HostFolder,
  type HostVolume,
  isConfiguredForBackup,
  labelOf,
} from "./transfers";

type Context = Dialogue & { readonly site: Site };
type Losses = Pick<Replacement, "lost" | "kept" | "damaged" | "running" | "fromCopy" | "choices">;

/**
 * Chooses for the releases that have no choice yet. It prints the age of each backup, and what has
 * none.
 * @returns all choices @throws UsageError
 */
export async function chooseBackups(
  losses: Losses,
  backups: Backups,
  context: Context,
): Promise<Choice[]> {
  const { lost, choices: earlier = [] } = losses;
  const open = lost.filter(({ release }) => !earlier.some((choice) => choice.release === release));
  const choices = [...earlier];
  const lines: string[][] = [];
  for (const release of new Set(open.map((volume) => volume.release))) {
    const chosen = await chooseFor(release, losses, backups, context);
    choices.push(chosen.choice);
    lines.push(...chosen.lines.map((line) => [release, ...line]));
  }
  if (lines.length > 0)
    context.say(
      [
        "",
        ...table([["release", "goes back to", "with"], ...lines]),
        "Other releases keep their data.",
      ].join("\n"),
    );
  const isUnasked = (volume: HostVolume) =>
    !volume.startsEmpty &&
    choices.some(
      ({ release, missing }) => release === volume.release && missing?.includes(volume.name),
    );
  await confirmEmpty(open.filter(isUnasked), losses.fromCopy, context);
  return choices;
}

async function chooseFor(release: string, losses: Losses, backups: Backups, context: Context) {
  const { lost, damaged } = losses;
  const own = lost.filter((volume) => volume.release === release);
  const wanted = own.filter(({ startsEmpty }) => !startsEmpty);
  const candidates = wanted.length === 0 ? [] : await backups.of(release);
  const backup = await chooseAmong(
    release,
    candidates.filter(({ name }) => !damaged.includes(name)),
    context,
  );
  const volumes = backup ? await volumesToRestore(release, backup, losses, backups, context) : [];

  const lines = backup && volumes.length > 0 ? [[describeTime(backup), volumes.join(", ")]] : [];
  const folders: Choice["folders"][number][] = [];
  const missing: string[] = [];
  const isRestored = (volume: HostVolume) =>
    !volume.startsEmpty && volumes.some((name) => isArchivedAs(volume, name));
  for (const volume of own.filter((volume) => !isRestored(volume))) {
    const { host, folder, source, name, isNew, startsEmpty } = volume;
    const archive = startsEmpty ? undefined : await backups.ofHostWith(volume);
    if (archive !== undefined) {
      folders.push({ host, folder, ...(source && { source }), archive: archive.name });
      lines.push([describeTime(archive), `${name}, which ${host} has copied while it was in use`]);
      continue;
    }
    const isShared =
      !startsEmpty && lost.some((other) => other !== volume && labelOf(other) === labelOf(volume));
    const unless = isShared ? ", unless another release's backup has it" : "";
    lines.push([startsEmpty ? "NOTHING" : "NO BACKUP", `${name} will be empty${unless}`]);
    if (
      !isNew &&
      !isCoveredByOther(context.site, volume) &&
      isConfiguredForBackup(context.site, volume)
    )
      missing.push(name);
  }
  const archive = backup && volumes.length > 0 && { archive: backup.name };
  return { choice: { release, ...archive, volumes, folders, missing }, lines };
}

const isArchivedAs = (volume: HostVolume, name: string) =>
  [name, allClaims].includes(archivedName(volume));

/**
 * The names of the lost volumes that a backup has, and of the intact ones if the owner wants them
 * of the same time.
 */
async function volumesToRestore(
  release: string,
  backup: StoredBackup,
  { lost, running, kept }: Losses,
  backups: Backups,
  context: Context,
): Promise<string[]> {
  const own = lost.filter((volume) => volume.release === release);
  const wanted = own.filter(({ startsEmpty }) => !startsEmpty);
  const archived = (await backups.open(backup)).volumes.map(({ name }) => name);
  const needed = archived.filter((name) => wanted.some((volume) => isArchivedAs(volume, name)));
  // For a folder of a running machine, the owner has asked for that one alone.
  if (needed.length === 0 || wanted.every(({ host }) => running.includes(host))) return needed;
  const intact = archived
    .filter((name) => !own.some((volume) => isArchivedAs(volume, name)))
    .filter((name) => mayGoBack(context.site, release, name, kept));
  if (intact.length === 0) return needed;
  return (await restoresIntact(release, needed, intact, backup, context))
    ? [...needed, ...intact]
    : needed;
}

/** Whether the backup of another release has a `path`, and is asked about if it does not. */
function isCoveredByOther(site: Site, { release, name }: HostVolume): boolean {
  const volume = volumeNamed(site, { name: release }, name);
  return volume?.coverage === "folder" && !isInFolders(site, volume.folder, name);
}

/**
 * Whether a volume that is not lost may be restored too. Not if the owner keeps it on a new
 * machine, or another release mounts it.
 */
export function mayGoBack(
  site: Site,
  release: string,
  name: string,
  kept: readonly HostFolder[],
): boolean {
  const volume = volumeNamed(site, { name: release }, name);
  if (volume === undefined) return false;
  if (kept.some(({ host, folder }) => host === volume.host.name && folder === volume.folder))
    return false;
  return (
    volume.kind === "claim" ||
    !siteVolumes(site).some((other) => other.name === name && other.release.name !== release)
  );
}

const restoresIntact = (
  release: string,
  lost: readonly string[],
  intact: readonly string[],
  backup: Archive,
  context: Context,
) =>
  confirm(
    context,
    `${release} gets ${lost.join(", ")} from the backup of ${describeTime(backup)}, and has newer, intact data in ${intact.join(", ")}. ` +
      "If these must be of the same time, restore them too; what they have now is kept beside them.",
    "Restore them too?",
  );

/** @throws UsageError unless the owner agrees */
async function confirmEmpty(
  volumes: readonly HostVolume[],
  isFromCopy: boolean,
  context: Context,
): Promise<void> {
  if (volumes.length === 0) return;
  const names = volumes.map(({ release, name }) => `${name} of ${release}`).join(", ");
  const advice = isFromCopy
    ? `If the bucket has an older copy with them, go on, and then get them with \`${command("restore", "--fetch-copy --at TIME")}\` and \`--from-copy\`.`
    : "If you have the data elsewhere, copy them to their folders on the new machine, and run this again.";
  const situation = `The inventory has backups for ${names}, but none was found. ${advice}`;
  if (!(await confirm(context, situation, "Start them empty?")))
    throw new UsageError("Nothing was restored.");
}

/**
 * The newest backup, or the last one without a mark if the user prefers that.
 * @param all oldest first
 */
async function chooseAmong(
  release: string,
  all: readonly StoredBackup[],
  context: Context,
): Promise<StoredBackup | undefined> {
  const newest = all.at(-1);
  const sound = all.findLast((backup) => !doubtOf(backup));
  if (newest === undefined || newest === sound) return newest;
  const other = sound
    ? `Otherwise it gets that of ${describeTime(sound)}.`
    : "There is no better one.";
  const situation = `The newest backup of ${release}, of ${newest.time}, ${doubtOf(newest)}. ${other}`;
  if (await confirm(context, situation, "Use the newest one?")) return newest;
  if (sound !== undefined) return sound;
  throw new UsageError(
    `Nothing was restored. Put the data of ${release} on the machine yourself, or accept that backup, and run this again.`,
  );
}

/**
 * In milliseconds. The name of a release's backup has it in UTC. For a host's, the workstation is
 * taken to be in the same time zone.
 */
export const timeOf = ({ name, time }: Archive) => timeInName(name) || Date.parse(time);

const describeTime = (archive: Archive) =>
  `${archive.time}, ${duration(Math.max(0, Date.now() - timeOf(archive)) / 1000)} ago`;
