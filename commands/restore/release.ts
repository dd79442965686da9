import { chosen, describeArchive } from "../../components/lifecycle/data/archives";
import { restoreSecrets, secretsIn } from "../../components/lifecycle/data/chart-secrets";
import { type Destination, destinationsOf } from "../../components/lifecycle/data/destinations";
import { otherOwners } from "../../components/lifecycle/data/locations";
import { releaseNamed, volumesOf } from "../../components/lifecycle/data/release-volumes";
import {
  backupsOfRelease,
  type Kept,
  type RepositoryChoice,
} from "../../components/lifecycle/data/repositories";
import { claimsIn, exchange, type Source, unpack } from "../../components/lifecycle/data/restore";
import { withLease } from "../../components/lifecycle/data/with-lease";
import type { Release } from "../../components/releases/schema";
import { UsageError } from "../command-line";
import { agreed } from "../run";
import type { SiteContext } from "../site";

/** Finds out where the volumes of a backup go, and prints that. `swap` puts them in place once they are unpacked. @throws UsageError */
export async function planRestore(
  release: Release,
  { by, time, name: archive }: Kept,
  stack: string,
  context: SiteContext,
  mayBeEmpty = false,
): Promise<{ source: Source; all: Destination[]; swap(): Promise<void> }> {
  const source = { by, archive, namespace: release.namespace };
  const kept = await claimsIn(source, context);
  const present = await destinationsOf(release, by.host, stack, context);
  const owners = await otherOwners(release, context);
  if (kept.length > 0 && kept.every((one) => one in owners) && !mayBeEmpty)
    throw new UsageError(
      `${release.name} has no volume of its own; restore ${[...new Set(Object.values(owners))].join(" or ")} instead`,
    );
  const all = announce(
    release,
    time,
    kept.filter((one) => !(one in owners)),
    present.filter(({ name }) => !(name in owners)),
    context,
  );
  for (const [claim, owner] of Object.entries(owners))
    context.say(
      `  ${claim} stays as it is: it belongs to ${owner}, and is restored only with that release.`,
    );
  const secrets = await secretsIn(source, release, context);
  for (const name of Object.keys(secrets))
    context.say(`  The Secret ${name} gets the generated values of that time.`);
  const swap = async () => {
    await exchange(source, all, context);
    await restoreSecrets(release, secrets, context);
  };
  return { source, all, swap };
}

interface ReleaseArgs extends RepositoryChoice {
  readonly stack: string;
  readonly release: string;
  readonly at?: string;
  readonly yes: boolean;
}

/** Unpacks a backup next to a release's volumes, and stops the release only to swap them. @throws UsageError */
export async function restoreRelease(args: ReleaseArgs, outer: SiteContext): Promise<boolean> {
  const release = releaseNamed(outer.site, args.release);
  const { name } = release;
  return withLease(
    { name: "restore", stack: args.stack },
    release,
    outer,
    async (leased, context) => {
      const { say } = context;
      const backup = chosen(name, await backupsOfRelease(release, args, context), args.at);
      const { source, all, swap } = await planRestore(release, backup, args.stack, context);
      for (const line of await describeArchive(backup.by, backup, context)) say(`  ${line}`);
      if (!args.yes && !(await agreed(context, "restore it"))) return false;

      say(`Unpacking the backup on ${backup.by.host.name}.`);
      await unpack(source, all, context);
      const volumes = all.map((one) => one.name);
      await leased.whileStopped(volumes, () => {
        leased.beginChange();
        return swap();
      });
      if (all.some(({ isNew }) => isNew)) {
        say(`${name}: its data are restored. Run \`pulumi up\` now, which starts it on them.`);
        return true;
      }
      const problem = await leased.awaitReady();
      say(
        problem
          ? `${name}: its data are restored, but ${problem}; \`--at\` takes an earlier backup.`
          : `${name}: restored`,
      );
      return problem === undefined;
    },
  );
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
  if (claims.length === 0 && kept.length > 0)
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
