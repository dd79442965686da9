import { releaseSeries } from "../../components/backups/live/places";
import {
  type HostBackupPlan,
  releaseBackupHosts,
  throughServer,
} from "../../components/backups/plan";
import type { Release } from "../../components/releases/schema";
import { hasVolumes } from "../../components/volumes/plan";
import {
  allArchivesOf,
  type Archive,
  chosen,
  describeArchive,
} from "../../components/lifecycle/data/archives";
import { UsageError } from "../command-line";
import {
  awaitReady,
  releaseNamed,
  volumesOf,
  whileLeased,
  whileStopped,
} from "../../components/lifecycle/data/release-volumes";
import { agreed } from "../run";
import type { SiteContext } from "../site";
import { type Destination, destinationsOf } from "../../components/lifecycle/data/destinations";
import { claimsIn, exchange, type Source, unpack } from "../../components/lifecycle/data/restore";

/** A backup, and the host that reads it. */
export type Kept = Archive & { readonly by: HostBackupPlan };

/**
 * Queries every host that may once have backed up releases, and reports those that are unreachable.
 * @returns the backups of a release, oldest first
 */
export async function releaseArchives(context: SiteContext): Promise<(release: string) => Kept[]> {
  const lists = releaseBackupHosts(context.site).map(async (maker) => {
    const { name, state } = maker.host;
    const by = state === "present" ? maker : throughServer(context.site, maker);
    try {
      if (by === undefined) throw new Error(`it is declared ${state}`);
      return (await allArchivesOf(by, context)).map((archive) => ({ ...archive, by }));
    } catch (error) {
      context.say(`Backups that ${name} has made are left out: ${(error as Error).message.trim()}`);
      return [];
    }
  });
  // Their names end with the time in UTC.
  const all = (await Promise.all(lists)).flat().sort((a, b) => (a.name < b.name ? -1 : 1));
  return (release) => all.filter(({ name }) => name.startsWith(`${releaseSeries}${release}@`));
}

/** The backups of one release, oldest first. @throws UsageError if it has none, and will get none */
export async function backupsOfRelease({ name }: Release, context: SiteContext): Promise<Kept[]> {
  const { site } = context;
  if (!hasVolumes(site)) throw new UsageError(`${name} has no volumes`);
  const archives = (await releaseArchives(context))(name);
  if (archives.length === 0 && !site.backups?.releases?.some((one) => one.name === name))
    throw new UsageError(
      `${name} has no backups of its own: \`backups.releases\` does not name it`,
    );
  return archives;
}

/** Finds out where the volumes of a backup go, and prints that. @throws UsageError */
export async function planRestore(
  release: Release,
  { by, time, name: archive }: Kept,
  stack: string,
  context: SiteContext,
): Promise<{ source: Source; all: Destination[] }> {
  const source = { by, archive, namespace: release.namespace };
  const kept = await claimsIn(source, context);
  const present = await destinationsOf(release, by.host, stack, context);
  return { source, all: announce(release, time, kept, present, context) };
}

/** Unpacks a backup next to a release's volumes, and stops the release only to swap them. @throws UsageError */
export async function restoreRelease(
  args: {
    readonly stack: string;
    readonly release: string;
    readonly at?: string;
    readonly yes: boolean;
  },
  context: SiteContext,
): Promise<boolean> {
  const { site, say } = context;
  const release = releaseNamed(site, args.release);
  const { name } = release;
  const backup = chosen(name, await backupsOfRelease(release, context), args.at);
  const { by } = backup;
  const { source, all } = await planRestore(release, backup, args.stack, context);
  for (const line of await describeArchive(by, backup, context)) say(`  ${line}`);
  if (!args.yes && !(await agreed(context, "restore it"))) return false;

  say(`Unpacking the backup on ${by.host.name}.`);
  await whileLeased(release, context, async () => {
    await unpack(source, all, context);
    await whileStopped(release, context, () => exchange(source, all, context));
  });
  if (!all.some(({ isNew }) => isNew)) return reportReadiness(release, context);
  say(`${name}: its data are restored. Run \`pulumi up\` now, which starts it on them.`);
  return true;
}

/** @param seconds the timeout; by default the same as Helm's for a release */
export async function reportReadiness(
  release: Release,
  context: SiteContext,
  seconds = 300,
): Promise<boolean> {
  const { name, namespace } = release;
  context.say(`Waiting for ${name} to become ready.`);
  const unready = await awaitReady(release, context, seconds);
  context.say(
    unready.length === 0
      ? `${name}: restored`
      : `${name}: its data are restored, but it is not ready after ${seconds} s: ${unready.join(", ")}. ` +
          `\`kubectl -n ${namespace} logs ${unready[0]!.split(" ")[0]!.toLowerCase()}\` may say why; \`--at\` takes an earlier backup.`,
  );
  return unready.length === 0;
}

/** Prints what will happen. @param kept the backup's claims @returns the destinations of those that the release has */
function announce(
  release: Release,
  time: string,
  kept: readonly string[],
  destinations: readonly Destination[],
  context: SiteContext,
): Destination[] {
  const { name } = release;
  const { site, say } = context;
  const present = destinations.map((one) => one.name);
  const claims = kept.filter((claim) => present.includes(claim));
  if (claims.length === 0)
    throw new UsageError(
      `${name} has none of the volumes that it had on ${time} (${kept.join(", ")}); declare them, and run \`pulumi up\` first`,
    );
  const paths = volumesOf(site, release).flatMap(({ claim, folder }) => (claim ? [] : [folder]));
  const others = (all: readonly string[]) =>
    [...new Set(all)].filter((one) => !claims.includes(one));
  say(`${name} goes back to ${time}, and stops for a moment. Other releases keep running.`);
  const restored = destinations.filter((one) => claims.includes(one.name));
  for (const { name: one, location, isNew } of restored)
    say(
      isNew
        ? `  ${one} is restored to ${location}.`
        : `  ${one} is replaced; what it has now is kept beside it.`,
    );
  for (const one of others([...present, ...paths]))
    say(`  ${one} is not in the backup, and stays as it is.`);
  for (const one of others(kept))
    say(`  ${one} is no longer a volume of ${name}, and is left out.`);
  return restored;
}
