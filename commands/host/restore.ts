/** Restores the lost volumes, while their releases are stopped or not installed yet. */
import { posix } from "node:path";
import { registryFolder } from "../../components/addons/builds/live/places";
import { planCopy } from "../../components/data/backups/plan-copy";
import { runWatched } from "../../components/data/lifecycle/watchdog";
import { read, type ReadableArchive } from "../../components/data/recovery/archives";
import { restoreSecrets, secretsIn } from "../../components/data/recovery/chart-secrets";
import {
  isHostPath,
  type OpenBackup,
  select,
  type Selection,
} from "../../components/data/recovery/contents";
import { destinationOfClaim, destinationOfPath } from "../../components/data/recovery/destinations";
import { releaseNamed } from "../../components/data/recovery/release-named";
import { archivesOfOwner } from "../../components/data/recovery/repositories";
import { discard, exchange, type Restored, unpack } from "../../components/data/recovery/restore";
import { restoreHostFiles } from "../../components/data/recovery/restore-steps";
import { sharedStorage } from "../../components/data/volumes/live/folders";
import { volumeNamed } from "../../components/data/volumes/model";
import type { Release } from "../../components/releases/schema";
import { withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import { chooseCopies, downloadCopies, listCopies, withFetchedCopy } from "../restore/copy";
import { describeGaps, listDamaged } from "../restore/gaps";
import { agreed, type CommandContext } from "../run";
import type { SiteContext } from "../site";
import { exportState } from "../stack-state";
import { describeRemovedReleases, SiteBackups } from "./backups";
import { chooseBackups } from "./choose";
import { chooseVersions } from "./choose-versions";
import type { Choice, Journal, Replacement } from "./journal";
import { replacesCluster } from "./plan";
import type { ReplaceArgs } from "./propose";
import { changeScript, hostScript, notesFolder } from "./script";
import { allClaims, archivedName, type HostFolder, sourceOf } from "./transfers";
import { versionSources } from "./versions";

/** Chooses what could not be chosen before the set-up, and restores it. @throws UsageError */
export async function restoreLost(
  journal: Journal,
  args: ReplaceArgs,
  given: CommandContext & SiteContext,
): Promise<void> {
  const { stack } = args;
  const { say } = given;
  const { lost, fromCopy, setUpAt, startedAt } = journal.read();
  const before = setUpAt ?? startedAt;
  const hasCopy = fromCopy && lost.length > 0 && (await download(journal, stack, before, given));
  const context = hasCopy ? await withFetchedCopy(stack, given) : given;
  const backups = new SiteBackups(args, context, before);
  if (journal.read().versions === undefined) {
    const earlier = journal.read().choices ?? [];
    const choices = await chooseBackups(journal.read(), backups, given);
    if (choices.length > earlier.length) await describeRemovedReleases(backups, given);
    const sources = versionSources(stack, await exportState(stack, given), (host) => host, given);
    const versions = await chooseVersions({ ...journal.read(), choices }, backups, sources, given);
    if (choices.length > earlier.length && !args.yes && !(await agreed(context, "restore these")))
      throw new UsageError("The releases stay stopped.");
    journal.write({ choices, versions });
  }
  const { choices = [] } = journal.read();
  for (const [index, choice] of choices.entries())
    await journal.once(`restore ${choice.release}`, async () => {
      say(`Restoring ${choice.release} (${index + 1} of ${choices.length}).`);
      await restoreRelease(choice, backups, journal, context);
    });
}

/** Notes in the journal which of its files are lost. */
async function restoreRelease(
  choice: Choice,
  backups: SiteBackups,
  journal: Journal,
  context: SiteContext,
): Promise<void> {
  const { release, archive, missing = [] } = choice;
  const restored = [...(await restoreFolders(choice, journal, context))];
  if (archive !== undefined) {
    const backup = (await backups.of(release)).find(({ name }) => name === archive);
    if (backup === undefined) reject(choice, archive, "is gone", journal);
    restored.push(...(await restoreVolumes(choice, await backups.open(backup), journal, context)));
  }
  const losses = [
    describeGaps(restored) ?? [],
    missing.map((name) => `${name} has started empty`),
  ].flat();
  journal.write({ gaps: [...journal.read().gaps, ...losses.map((loss) => `${release}: ${loss}`)] });
}

/**
 * Downloads the newest copies from before the set-up. The new machines may have copied their own,
 * nearly empty repositories since.
 * @param before in seconds since 1970 @returns whether there is any
 */
async function download(journal: Journal, stack: string, before: number, context: SiteContext) {
  await journal.once("download", async () => {
    const all = await listCopies(stack, context);
    const older = all.filter(({ time }) => Date.parse(`${time}Z`) <= before * 1000);
    const { downloads = chooseCopies(planCopy(context.site)!, older).map(({ name }) => name) } =
      journal.read();
    journal.write({ downloads });
    const copies = downloads.flatMap((name) => older.findLast((copy) => copy.name === name) ?? []);
    for (const { host, time } of copies) context.say(`${host}: the copy of ${time} UTC`);
    await downloadCopies(stack, copies, context);
  });
  return journal.read().downloads?.length !== 0;
}

/**
 * Gives every claim of the new machines its folder, and their copied registries the right owner.
 */
export async function completeFolders(
  { lost, copies, kept, choices = [] }: Replacement,
  { site, session }: SiteContext,
): Promise<void> {
  const ofCharts = lost
    .filter(({ name }) => name === allClaims)
    .flatMap(({ host, release, folder }) =>
      (choices.find((choice) => choice.release === release)?.volumes ?? []).map(
        (claim): HostFolder => ({ host, folder: `${folder}/${claim}/data`, claim }),
      ),
    );
  for (const host of site.hosts) {
    const own = [...lost, ...copies, ...kept, ...ofCharts].filter(
      (folder) => folder.host === host.name,
    );
    const claims = own.filter(({ claim }) => claim !== undefined);
    const foldersOf = (some: readonly HostFolder[]) => some.map(({ folder }) => folder).join(" ");
    if (claims.length > 0)
      await session.run(accessOf(host), {
        text: hostScript("complete_claims"),
        vars: {
          folders: foldersOf(claims),
          moved: foldersOf(claims.filter(({ source }) => source)),
        },
      });
    if (own.some(({ folder }) => folder === registryFolder))
      await session.run(accessOf(host), { text: hostScript("adopt_builds") });
  }
}

/** Has the next run choose again for this release, without this archive. */
function reject({ release }: Choice, archive: string, reason: string, journal: Journal): never {
  const { choices, damaged } = journal.read();
  journal.write({
    choices: choices!.filter((choice) => choice.release !== release),
    versions: undefined,
    damaged: [...damaged, archive],
  });
  throw new UsageError(`The backup ${archive} ${reason}. The next run offers another one.`);
}

/** By the mark, another replacement does not take these folders for complete. */
async function whileUnfinished<T>(
  folders: readonly HostFolder[],
  archive: string,
  { site, session }: SiteContext,
  work: () => Promise<T>,
): Promise<T> {
  const mark = async (step: string) => {
    for (const folder of folders) {
      const host = site.hosts.find(({ name }) => name === folder.host)!;
      await session.run(
        accessOf(host),
        changeScript(site, step, folder, { origin: `a restore of ${archive}` }),
      );
    }
  };
  await mark("mark_unfinished");
  const result = await work();
  await mark("mark_finished");
  return result;
}

async function restoreFolders(choice: Choice, journal: Journal, context: SiteContext) {
  const all = [];
  for (const { archive, ...folder } of choice.folders) {
    const found =
      (await archivesOfOwner(folder.host, context))?.find(({ name }) => name === archive) ??
      reject(choice, archive, "is gone", journal);
    const source = sourceOf(folder);
    const isFolder =
      (await read(found.by, "print_type", { archive, path: source.slice(1) }, context)) === "d";
    const findings = await whileUnfinished(isFolder ? [folder] : [], archive, context, () =>
      isFolder && folder.source !== undefined
        ? restoreToOtherFolder(found, folder, context)
        : restoreHostFiles(found, source, undefined, context),
    );
    all.push({ name: folder.folder, ...findings });
    listDamaged(all.at(-1)!, context);
  }
  return all;
}

/** Borg unpacks a folder only under its own name. */
async function restoreToOtherFolder(
  archive: ReadableArchive,
  folder: HostFolder,
  context: SiteContext,
) {
  const notes = folder.claim ? posix.dirname(folder.folder) : `${folder.folder}/${notesFolder}`;
  const findings = await restoreHostFiles(archive, sourceOf(folder), `${notes}/unpacked`, context);
  const script = changeScript(context.site, "take_unpacked", folder, {
    name: posix.basename(sourceOf(folder)),
  });
  await runWatched(context, accessOf(archive.by.host), "moving the files", script);
  return findings;
}

async function restoreVolumes(
  choice: Choice,
  backup: OpenBackup,
  journal: Journal,
  context: SiteContext,
): Promise<Restored[]> {
  const release = releaseNamed(context.site, choice.release);
  const replacement = journal.read();
  // A claim is exchanged as a whole.
  const paths = replacement.lost.filter(
    (volume) =>
      volume.release === release.name &&
      isHostPath(volume) &&
      choice.volumes.includes(archivedName(volume)),
  );
  return whileUnfinished(paths, backup.name, context, async () => {
    const planned = [];
    for (const name of choice.volumes)
      planned.push(await place(release, await select(backup, name, context), replacement, context));
    const unpacked = await unpack(planned, context);
    for (const volume of unpacked) listDamaged(volume, context);
    if (unpacked.some(({ isLive, damaged = [] }) => !isLive && damaged.length > 0)) {
      await discard(unpacked, context);
      reject(choice, backup.name, "is damaged, and consistent only as a whole", journal);
    }
    await exchange(unpacked, context);
    await restoreSecrets(release, await secretsIn(backup, release, context), context);
    return unpacked;
  });
}

/** Finds out where a volume goes, and waits until it is not in use. */
async function place(
  release: Release,
  selection: Selection,
  { lost, formers }: Replacement,
  { site, session }: SiteContext,
): Promise<Restored> {
  const { namespace } = release;
  const reader = selection.by.host;
  const missing = lost.find(
    (volume) =>
      volume.release === release.name && [selection.name, allClaims].includes(archivedName(volume)),
  );
  if (missing === undefined && replacesCluster(site, formers))
    for (const host of withRole(site, "worker").filter(({ state }) => state === "present"))
      await session.run(accessOf(host), {
        text: hostScript("await_no_containers"),
        vars: { namespace },
      });
  if (isHostPath(selection)) {
    const path = missing?.name ?? selection.name;
    return { ...selection, ...destinationOfPath(site, release, path, reader)!, namespace };
  }
  const location = volumeNamed(site, release, selection.name)?.location ?? sharedStorage;
  const destination = destinationOfClaim(site, `${namespace}/${selection.name}`, location, reader);
  return { ...selection, ...destination, isNew: missing !== undefined, namespace };
}
