/** Chooses the backups that lost volumes come from. */
import { isOfHost } from "../../components/backups/live/places";
import { type Archive, read } from "../../components/lifecycle/data/archives";
import { isHostPath, openBackup } from "../../components/lifecycle/data/contents";
import { isInFolders } from "../../components/lifecycle/data/coverage";
import { declaredLocations } from "../../components/lifecycle/data/locations";
import { releaseNamed } from "../../components/lifecycle/data/release-volumes";
import {
  archivesOfOwner,
  type StoredBackup,
  readableArchives,
  type RepositoryChoice,
} from "../../components/lifecycle/data/repositories";
import type { Release } from "../../components/releases/schema";
import { duration } from "../../components/units";
import type { Site } from "../../inventory/site";
import { UsageError } from "../command-line";
import type { SiteContext } from "../site";
import { table } from "../table";
import type { Choice, Replacement } from "./journal";
import { allClaims, type HostVolume, hostVolumesOf } from "./plan";
import { decides } from "./questions";

/** Prints the age of each backup, and what has none. @throws UsageError */
export async function chooseBackups(
  {
    lost,
    damaged,
    running,
    formers,
  }: Pick<Replacement, "lost" | "damaged" | "running" | "formers">,
  repositories: RepositoryChoice,
  context: SiteContext,
): Promise<Choice[]> {
  if (lost.length === 0) return [];
  const { site, say } = context;
  say("Reading the backups.");
  const backupsOf = await readableArchives("a release", repositories, context);
  const replaced = formers.map(({ name }) => name).filter((name) => !running.includes(name));
  const [choices, lines] = [new Array<Choice>(), new Array<string[]>()];
  for (const name of new Set(lost.map(({ release }) => release))) {
    const own = lost.filter(({ release }) => release === name);
    const chosen = await chooseAmong(
      name,
      backupsOf(name).filter((one) => !damaged.includes(one.name)),
      context,
    );
    const archived = chosen
      ? (await openBackup(chosen, context)).volumes.map((one) => one.name)
      : [];
    const isArchived = (one: HostVolume) =>
      one.name === allClaims ? archived.length > 0 : archived.includes(one.name);
    const volumes = own.some(isArchived)
      ? archived.filter((one) => goesBack(site, releaseNamed(site, name), one, own, replaced))
      : [];
    if (chosen && volumes.length > 0)
      lines.push([name, `${chosen.time}, ${ageOf(chosen)}`, volumes.join(", ")]);
    const folders = [];
    for (const one of own.filter((volume) => !isArchived(volume))) {
      const archive = await hostBackupWith(one, context);
      if (archive) folders.push({ host: one.host, folder: one.folder, archive: archive.name });
      lines.push(
        archive
          ? [
              name,
              `${archive.time}, ${ageOf(archive)}`,
              `${one.name}, which ${one.host} has copied while it was in use`,
            ]
          : [
              name,
              "NO BACKUP",
              `${one.name} will be empty${lost.some((other) => other !== one && other.folder === one.folder) ? ", unless another release's backup has it" : ""}`,
            ],
      );
    }
    choices.push({
      release: name,
      ...(chosen && volumes.length > 0 && { archive: chosen.name }),
      volumes,
      folders,
    });
  }
  say(
    [
      "",
      ...table([["release", "goes back to", "with"], ...lines]),
      "Other releases keep their data.",
    ].join("\n"),
  );
  return choices;
}

/**
 * Whether a volume of a backup is restored. Those on other hosts are too, so that all are of one time. The exceptions are those that
 * the user keeps on a new machine, and a `path` that another release mounts.
 */
export function goesBack(
  site: Site,
  release: Release,
  name: string,
  lost: readonly HostVolume[],
  replaced: readonly string[],
): boolean {
  if (lost.some((one) => [name, allClaims].includes(one.name))) return true;
  if (hostVolumesOf(site, release).some((one) => one.name === name && replaced.includes(one.host)))
    return false;
  if (!isHostPath({ name }))
    return declaredLocations(site, release).has(`${release.namespace}/${name}`);
  const mounts = ({ programs = [] }: Release) =>
    programs.some(({ volumes }) => volumes.some((one) => "path" in one && one.path === name));
  return site.releases.every((one) => mounts(one) === (one === release));
}

/** The newest backup, or the last one without a mark if the user prefers that. @param all oldest first */
async function chooseAmong(
  release: string,
  all: readonly StoredBackup[],
  context: SiteContext,
): Promise<StoredBackup | undefined> {
  const doubtOf = ({ incompleteMark, hasShrunk }: StoredBackup) =>
    hasShrunk ? "has shrunk to less than half" : incompleteMark && "is incomplete";
  const [newest, sound] = [all.at(-1), all.findLast((one) => !doubtOf(one))];
  if (newest === undefined || newest === sound) return newest;
  const other = sound
    ? `Otherwise it gets that of ${sound.time}, ${ageOf(sound)}.`
    : "There is no better one.";
  if (
    await decides(
      context,
      `The newest backup of ${release}, of ${newest.time}, ${doubtOf(newest)}. ${other}`,
      "Use the newest one?",
    )
  )
    return newest;
  if (sound !== undefined) return sound;
  throw new UsageError(
    `Nothing was restored. Put the data of ${release} on the machine yourself, or accept that backup, and run this again.`,
  );
}

/** The newest backup of the host's own files, if `backups.folders` covers this volume. */
async function hostBackupWith(
  { host, folder }: HostVolume,
  context: SiteContext,
): Promise<Archive | undefined> {
  if (!isInFolders(context.site, folder)) return undefined;
  const newest = (await archivesOfOwner(host, context))?.findLast(({ name }) => isOfHost(name));
  const type =
    newest &&
    (await read(newest.by, "print_type", { archive: newest.name, path: folder.slice(1) }, context));
  return type ? newest : undefined;
}

/** The name of a release's backup has its time in UTC. For a host's, the workstation is taken to be in the same time zone. */
function ageOf({ name, time }: Archive): string {
  const made = Date.parse(name.split("@")[2] ?? "") || Date.parse(time);
  return `${duration(Math.max(0, Date.now() - made) / 1000)} ago`;
}
