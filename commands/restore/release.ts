import { chosen } from "../../components/data/recovery/archives";
import { restoreSecrets, secretsIn } from "../../components/data/recovery/chart-secrets";
import {
  isHostPath,
  type OpenBackup,
  openBackup,
  select,
} from "../../components/data/recovery/contents";
import {
  type Destination,
  destinationOfPath,
  destinationsOf,
} from "../../components/data/recovery/destinations";
import { otherOwners } from "../../components/data/recovery/locations";
import { releaseNamed } from "../../components/data/recovery/release-named";
import {
  backupsOfRelease,
  type RepositoryChoice,
} from "../../components/data/recovery/repositories";
import {
  catchUp,
  exchange,
  isIncremental,
  keepsAdded,
  type Restored,
  unpack,
} from "../../components/data/recovery/restore";
import type { DataChange } from "../../components/data/lifecycle/unfinished";
import { announceSharers, rewrite } from "../../components/data/recovery/rewrite";
import { refuseUnkeptInRelease } from "../../components/data/recovery/unkept";
import { withLease } from "../../components/data/recovery/with-lease";
import { sharersOf } from "../../components/data/volumes/sharers";
import type { Release } from "../../components/releases/schema";
import { command } from "../../inventory/suggest";
import { quote } from "../../provider/shell-file";
import { UsageError } from "../command-line";
import { agreed } from "../run";
import type { SiteContext } from "../site";
import { otherMajorProblem, refusePartOfDatabase } from "./databases";
import { acceptsDamage, describeGaps, refuseIncomplete } from "./gaps";

/** What is restored. `swap` puts it in place once it is unpacked. */
export interface RestorePlan {
  readonly all: readonly Restored[];
  swap(unpacked: readonly Restored[]): Promise<void>;
}

const partsOf = (all: readonly Restored[]) =>
  all.map(({ name, selected, host }) => ({ path: name + selected, host }));

/** @param line the command that restores them */
export const changeOf = (line: string, all: readonly Restored[]): DataChange => ({
  command: line,
  parts: partsOf(all),
});

/**
 * Finds out where the volumes of a backup go, and prints that.
 * @param paths for a rollback, which may restore nothing: the `path` volumes that go back too
 * @throws UsageError
 */
export async function planRestore(
  release: Release,
  backup: OpenBackup,
  stack: string,
  context: SiteContext,
  paths?: readonly string[],
): Promise<RestorePlan> {
  const mayBeEmpty = paths !== undefined;
  const { by, volumes } = backup;
  const kept = volumes.filter((volume) => !isHostPath(volume)).map(({ name }) => name);
  if (kept.length === 0 && volumes.length > 0 && !mayBeEmpty)
    throw new UsageError(
      `a \`path\` is restored only when it is named; add ${volumes.map(({ name }) => name).join(" or ")}`,
    );
  const present = await destinationsOf(release, by.host, stack, context);
  const owners = await otherOwners(release, context);
  if (kept.length > 0 && kept.every((claim) => claim in owners) && !mayBeEmpty)
    throw new UsageError(
      `${release.name} has no volume of its own; restore ${[...new Set(Object.values(owners))].join(" or ")} instead`,
    );
  const all = await announce(
    release,
    backup,
    [...kept.filter((claim) => !(claim in owners)), ...(paths ?? [])],
    [
      ...present.filter(({ name }) => !(name in owners)),
      ...(await pathDestinations(release, backup, paths ?? [], context)),
    ],
    context,
  );
  for (const [claim, owner] of Object.entries(owners))
    context.say(
      `  ${claim} stays as it is: it belongs to ${owner}, and is restored only with that release.`,
    );
  const secrets = await secretsIn(backup, release, context);
  for (const name of Object.keys(secrets))
    context.say(`  The Secret ${name} gets the generated values of that time.`);
  const swap = async (unpacked: readonly Restored[]) => {
    await exchange(unpacked, context);
    await restoreSecrets(release, secrets, context);
  };
  return { all, swap };
}

async function pathDestinations(
  release: Release,
  backup: OpenBackup,
  paths: readonly string[],
  context: SiteContext,
): Promise<Destination[]> {
  const all = [];
  for (const path of paths) {
    const { by } = await select(backup, path, context);
    all.push(destinationOfPath(context.site, release, path, by.host)!);
  }
  return all;
}

/** The same for one volume, folder or file. @throws UsageError */
async function planPart(
  release: Release,
  backup: OpenBackup,
  path: string,
  stack: string,
  context: SiteContext,
): Promise<RestorePlan> {
  const { site, say } = context;
  const selection = await select(backup, path, context);
  const { name, by, selected } = selection;
  const destination = isHostPath(selection)
    ? destinationOfPath(site, release, name, by.host)
    : (await destinationsOf(release, by.host, stack, context)).find(
        (destination) => destination.name === name,
      );
  if (destination === undefined || (destination.isNew && selected !== ""))
    throw new UsageError(
      `${release.name} does not mount ${name} at present; restore it into another folder with --to FOLDER`,
    );
  const owner = (await otherOwners(release, context))[name];
  if (owner !== undefined)
    throw new UsageError(
      `${name} belongs to ${owner}; write --release ${owner}, or add --to FOLDER`,
    );
  await refusePartOfDatabase(release, backup, selection, context);
  refuseIncomplete(release.name, [selection]);
  const restored = { ...selection, ...destination, namespace: release.namespace };
  say(
    `${path} goes back to ${backup.time}, and ${release.name} stops for a moment. Its other data stay as they are.`,
  );
  say(describe(restored));
  await announceSharers(release, partsOf([restored]), context);
  return { all: [restored], swap: (unpacked) => exchange(unpacked, context) };
}

function describe(volume: Restored): string {
  const path = volume.name + volume.selected;
  if (volume.isNew) return `  ${path} is restored to ${volume.location}.`;
  if (volume.isFile)
    return `  ${path} is replaced, together with any SQLite journal of it; what it has now is kept beside it.`;
  if (keepsAdded(volume))
    return `  ${path} gets the files of the backup, and keeps its others; what they replace is kept.`;
  return isIncremental(volume)
    ? `  ${path} gets the files that differ; what they replace, and all newer files, are moved beside it.`
    : `  ${path} is replaced; what it has now is kept beside it.`;
}

export interface ReleaseArgs extends RepositoryChoice {
  readonly stack: string;
  readonly release: string;
  /** A volume, or a folder or file in one. @default absent: all volumes with a size */
  readonly path?: string;
  readonly at?: string;
  readonly yes: boolean;
}

/** How a release that is not in the inventory gets its data back. */
export const removedAdvice = (release: string) =>
  `declare it again, and run \`${command("restore", `--release ${release}`)}\` before \`npx croft up\``;

/** @throws UsageError for a removed release, whose volumes have no place to go back to */
async function requireDeclared(args: ReleaseArgs, context: SiteContext): Promise<void> {
  const { release: name } = args;
  if (context.site.releases.some((release) => release.name === name)) return;
  const { time } = chosen(name, await backupsOfRelease({ name }, args, context), args.at);
  throw new UsageError(
    `${name} has a backup of ${time}, but is not in the inventory. To get its data back, ${removedAdvice(name)}. ` +
      "To get only files, add --list, or a VOLUME and --to FOLDER",
  );
}

/**
 * Unpacks a backup next to a release's volumes, and stops the release only to swap them.
 * @throws UsageError
 */
export async function restoreRelease(args: ReleaseArgs, outer: SiteContext): Promise<boolean> {
  await requireDeclared(args, outer);
  const release = releaseNamed(outer.site, args.release);
  const { name } = release;
  return withLease(
    { name: "restore", stack: args.stack },
    release,
    outer,
    async (leased, context) => {
      const { say } = context;
      const { path, stack, at } = args;
      await refuseUnkeptInRelease(release, context);
      const backup = await openBackup(
        chosen(name, await backupsOfRelease(release, args, context), at),
        context,
      );
      const { all, swap } = await (path === undefined
        ? planRestore(release, backup, stack, context)
        : planPart(release, backup, path, stack, context));
      for (const line of backup.description) say(`  ${line}`);
      const otherMajor = otherMajorProblem(release, backup, all);
      // A rollback needs a release that is installed on its volumes.
      if (otherMajor && !all.some(({ isNew }) => isNew))
        throw new UsageError(`Nothing was changed, since ${otherMajor}.`);
      if (!args.yes && !(await agreed(context, "restore it"))) return false;

      let restored = await unpack(all, context);
      if (!(await acceptsDamage(name, restored, args.yes, context))) return false;
      const part = path === undefined ? "" : ` ${quote(path)}`;
      const options = `--release ${name}${part} --at "${backup.time}" --stack ${stack}`;
      const steps = {
        change: changeOf(command("restore", options), all),
        volumes: all.map((volume) => volume.name),
        prepare: async () => {
          restored = await catchUp(restored, context);
        },
        write: () => swap(restored),
      };
      await rewrite(leased, steps, context);
      const gaps = describeGaps(restored) ?? otherMajor;
      if (all.some(({ isNew }) => isNew)) {
        const but = gaps === undefined ? "" : `, but ${gaps}`;
        say(
          `${name}: its data are restored${but}. Run \`npx croft up\` now, which starts it on them.`,
        );
        return gaps === undefined;
      }
      const problem = (await leased.awaitReady()) ?? gaps;
      say(
        problem
          ? `${name}: its data are restored, but ${problem}; \`--at\` takes an earlier backup.`
          : `${name}: restored`,
      );
      return problem === undefined;
    },
  );
}

/** Prints what will happen. @param kept the backup's claims @returns those that the release has */
async function announce(
  release: Release,
  backup: OpenBackup,
  kept: readonly string[],
  destinations: readonly Destination[],
  context: SiteContext,
): Promise<Restored[]> {
  const { name, namespace } = release;
  const { time } = backup;
  const { say } = context;
  const present = destinations.map((destination) => destination.name);
  const claims = kept.filter((claim) => present.includes(claim));
  if (claims.length === 0 && kept.length > 0)
    throw new UsageError(
      `${name} has none of the volumes that it had on ${time} (${kept.join(", ")}); declare them, and run \`npx croft up\` first`,
    );
  const paths = (release.programs ?? []).flatMap(({ volumes }) =>
    volumes.flatMap((volume) => ("path" in volume ? volume.path : [])),
  );
  const others = (all: readonly string[]) =>
    [...new Set(all)].filter((claim) => !claims.includes(claim));
  const restored: Restored[] = [];
  for (const destination of destinations.filter((destination) => claims.includes(destination.name)))
    restored.push({
      ...(await select(backup, destination.name, context)),
      ...destination,
      namespace,
    });
  refuseIncomplete(name, restored);
  const isAlone = sharersOf(context.site, release, partsOf(restored)).length === 0;
  const ofOthers = isAlone ? " Other releases keep running." : "";
  say(`${name} goes back to ${time}, and stops for a moment.${ofOthers}`);
  for (const volume of restored) say(describe(volume));
  await announceSharers(release, partsOf(restored), context);
  for (const name of others([...present, ...paths]))
    say(
      backup.volumes.some((volume) => volume.name === name)
        ? `  ${name} stays as it is, since a \`path\` is restored only when it is named.`
        : `  ${name} is not in the backup, and stays as it is.`,
    );
  for (const claim of others(kept))
    say(`  ${claim} is no longer a volume of ${name}, and is left out.`);
  return restored;
}
