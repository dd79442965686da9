import { didYouMean } from "#inventory/suggest";
import { UsageError } from "#inventory/usage-error";
import { accessOf } from "#provider/access";
import { OfflineError, UnreachableError } from "#provider/ssh/errors";
import { rows } from "#provider/text";
import { type ArchivedVolume, findMark } from "../backups/live/archive-comment";
import { releaseSeries, timeInName } from "../backups/live/places";
import { backupServers, hasPassphrase, type HostBackupPlan, planBackups } from "../backups/plan";
import { planReleaseBackups } from "../backups/plan-releases";
import type { Release } from "../../releases/schema";
import { volumesOf } from "../volumes/model";
import { hasVolumes } from "../volumes/plan";
import type { DataContext } from "../lifecycle/context";
import { runWatched } from "../lifecycle/watchdog";
import { allArchivesOf, archiveScript, type ReadableArchive } from "./archives";
import type { Reader } from "./readers";
import { releaseNamed } from "./release-named";

/** A backup of a release. */
export type StoredBackup = ReadableArchive & {
  /** The name of the archive that marks it as incomplete. @default absent: it is complete */
  readonly incompleteMark?: string | undefined;
  /** Whether it is marked as less than half as large as the one before. @default false */
  readonly hasShrunk?: boolean;
};

/** The option of the commands that choose a backup of a release. */
export interface RepositoryChoice {
  /** The hosts whose repositories are not searched. @default none */
  readonly skipRepositories?: readonly string[];
}

/** The repository of a present or former host. */
interface Repository {
  readonly name: string;
  /** The ways to read it. A later one is tried if the host of the one before cannot be reached. */
  readonly readers: readonly Reader[];
  /**
   * Its host, if that is no control plane now. Only its own notes say whether it has ever backed up
   * a release.
   */
  readonly unlikely?: Reader | undefined;
}

/** @param needed a host whose repository has a part of a backup */
async function findRepositories(context: DataContext, needed?: string): Promise<Repository[]> {
  const { site } = context;
  if (site.backups === undefined) return [];
  const { to } = site.backups;
  const plans = planBackups(site);
  const isOn = ({ host }: HostBackupPlan) => host.state === "present";
  const isControlPlane = ({ host }: HostBackupPlan) => host.roles.includes("control-plane");
  const describe = (name: string, detours: readonly Reader[]): Repository => {
    const own = plans.filter((plan) => plan.host.name === name && isOn(plan));
    return {
      name,
      readers: [...own, ...detours],
      unlikely: own.find((plan) => !isControlPlane(plan)),
    };
  };
  if (!("folder" in to)) {
    // An external server cannot be listed. It may admit one host's key to the repository of
    // another.
    const others = plans.filter(isOn).filter(isControlPlane);
    return plans
      .filter((plan) => isOn(plan) || isControlPlane(plan) || plan.host.name === needed)
      .map(({ host: { name }, repository }) =>
        describe(
          name,
          others.filter(({ host }) => host.name !== name).map(({ host }) => ({ host, repository })),
        ),
      );
  }
  const servers = backupServers(site, to).toSorted(
    (a, b) => Number(hasPassphrase(site, b)) - Number(hasPassphrase(site, a)),
  );
  const script = { text: archiveScript("list_repositories"), vars: { folder: to.folder } };
  return firstReachable(servers, async (host) => {
    const { stdout } = await runWatched(context, accessOf(host), `reading ${to.folder}`, script);
    const { by, borrowed } = planReleaseBackups(site) ?? {};
    // Unlike the server, a stand-in has the volumes. It gets its access with the next `pulumi up`.
    const standIn = (name: string) =>
      borrowed?.repository.endsWith(`/${name}`)
        ? [{ host: by!.host, repository: borrowed.repository, mayBeRefused: true }]
        : [];
    return rows(stdout).map((name) =>
      describe(name, [...standIn(name), { host, repository: `${to.folder}/${name}` }]),
    );
  });
}

async function firstReachable<Way extends object, T>(
  ways: readonly Way[],
  ask: (way: Way) => Promise<T>,
): Promise<T> {
  let failure: unknown = new Error("no host that could read it is on");
  for (const way of ways) {
    try {
      return await ask(way);
    } catch (error) {
      const isDown = error instanceof UnreachableError || error instanceof OfflineError;
      if (!isDown && !("mayBeRefused" in way)) throw error;
      failure = error;
    }
  }
  throw failure;
}

/**
 * Searches the repositories of all present and former hosts, since any of them may once have been
 * the first control plane.
 * @returns the backups of each release, oldest first; the releases that have any, declared or not;
 * and why repositories could not be read, by host
 */
export async function releaseArchives(
  context: DataContext,
  { skipRepositories = [] }: RepositoryChoice = {},
) {
  const repositories = await findRepositories(context);
  const names = repositories.map(({ name }) => name);
  const unknown = skipRepositories.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new UsageError(
      `--skip-repository: there is no repository of ${unknown}; ${didYouMean(unknown, names)}`,
    );
  const unreadable = new Map<string, string>();
  const lists = repositories
    .filter(({ name }) => !skipRepositories.includes(name))
    .map(({ name, readers, unlikely }) =>
      firstReachable(readers, async (by) => {
        if (!hasPassphrase(context.site, by.host))
          throw new Error(
            `only ${by.host.name} can reach it, and has no passphrase, since it backs nothing up; add /etc to \`backups.folders\`, and run \`npx croft up\``,
          );
        return allArchivesOf(by, context, by === unlikely);
      }).catch(({ message }: Error) => (unreadable.set(name, message.trim()), [])),
    );
  const byRepository = await Promise.all(lists);
  const all = byRepository.flat().sort((a, b) => (a.name < b.name ? -1 : 1));
  const of = (release: string) =>
    oldestFirst(
      byRepository.map((archives) =>
        archives.filter(({ name }) => name.startsWith(`${releaseSeries}${release}@`)),
      ),
    ).map((archive): StoredBackup => ({
      ...archive,
      incompleteMark: findMark("incomplete", archive.name, all),
      hasShrunk: findMark("shrunk", archive.name, all) !== undefined,
    }));
  // Marks and parts have an underscore in the place of the name.
  const releases = all.flatMap(({ name }) => /^release@([a-z0-9-]+)@/.exec(name)?.[1] ?? []);
  return { of, releases: [...new Set(releases)], unreadable };
}

/**
 * By the times in their names, which are in UTC. Nobody corrects the repository of a former host,
 * so a backup from the future follows the last one of its own repository that is not.
 */
export function oldestFirst<Backup extends { readonly name: string }>(
  byRepository: readonly (readonly Backup[])[],
  now = Date.now(),
): Backup[] {
  const ranked = byRepository.flatMap((backups) => {
    const times = backups.map(({ name }) => timeInName(name) || 0);
    const last = Math.max(0, ...times.filter((time) => time <= now));
    return backups.map((backup, index) => ({
      backup,
      time: times[index]!,
      rank: Math.min(times[index]!, last),
    }));
  });
  return ranked.sort((a, b) => a.rank - b.rank || a.time - b.time).map(({ backup }) => backup);
}

/**
 * The backups of each release, oldest first. @param name for the error @throws UsageError if some
 * may be missing
 */
export async function readableArchives(
  name: string,
  choice: RepositoryChoice,
  context: DataContext,
): Promise<(release: string) => StoredBackup[]> {
  const { of, unreadable } = await releaseArchives(context, choice);
  if (unreadable.size > 0)
    throw new UsageError(
      [
        ...[...unreadable].map(([host, why]) => `The repository of ${host} cannot be read: ${why}`),
        `Nothing was changed, since the newest backup of ${name} may be there. Remove the cause, or go on with the other ` +
          `repositories by adding ${[...unreadable.keys()].map((host) => `--skip-repository ${host}`).join(" ")}`,
      ].join("\n"),
    );
  return of;
}

/**
 * The backups of one release, oldest first. It may have been removed from the inventory.
 * @throws UsageError if some may be missing, or if it has none and will get none
 */
export async function backupsOfRelease(
  { name }: Pick<Release, "name">,
  choice: RepositoryChoice,
  context: DataContext,
): Promise<StoredBackup[]> {
  const { site } = context;
  const of = await readableArchives(name, choice, context);
  if (of(name).length > 0) return of(name);
  if (volumesOf(site, releaseNamed(site, name)).length === 0 && !hasVolumes(site))
    throw new UsageError(`${name} has no volumes`);
  if (!site.backups?.releases?.some((backup) => backup.name === name))
    throw new UsageError(
      `${name} has no backups of its own, since ${site.backups ? "it has `allow: [no-backup]` or no data" : "the inventory has no `backups` section"}`,
    );
  return [];
}

/** All archives in the repository of a present or former host; undefined if it has none. */
export async function archivesOfOwner(
  owner: string,
  context: DataContext,
): Promise<ReadableArchive[] | undefined> {
  const repository = (await findRepositories(context, owner)).find(
    (repository) => repository.name === owner,
  );
  return repository && firstReachable(repository.readers, (by) => allArchivesOf(by, context));
}

/** The host that reads a volume in the repository of its node. @throws UsageError */
export async function readerOfPart(
  { name, owner, archive }: ArchivedVolume,
  context: DataContext,
): Promise<Reader> {
  const place = `The backup has ${name} in the repository of ${owner}`;
  const others = "or restore the other volumes one by one, by their names";
  const archives = await archivesOfOwner(owner, context).catch(({ message }: Error) => {
    throw new UsageError(
      `${place}, which cannot be read: ${message.trim()}\nSee docs/recovery/dead-machine.md#without-a-spare-machine, ${others}`,
    );
  });
  if (archives === undefined)
    throw new UsageError(
      `${place}, which is not found. Put it back, with ${owner} in the inventory as \`offline\`, ${others}`,
    );
  const found = archives.find((candidate) => candidate.name === archive);
  if (found !== undefined) return found.by;
  throw new UsageError(
    `${place}, which lacks ${archive}. Take another backup with --at, ${others}`,
  );
}
