/** Restores the lost volumes, while their releases are stopped or not installed yet. */
import { restoreSecrets, secretsIn } from "../../components/lifecycle/data/chart-secrets";
import {
  isHostPath,
  openBackup,
  select,
  type Selection,
} from "../../components/lifecycle/data/contents";
import {
  destinationOfClaim,
  destinationOfPath,
} from "../../components/lifecycle/data/destinations";
import { declaredLocations } from "../../components/lifecycle/data/locations";
import { releaseNamed } from "../../components/lifecycle/data/release-volumes";
import {
  archivesOfOwner,
  type StoredBackup,
  readableArchives,
  type RepositoryChoice,
} from "../../components/lifecycle/data/repositories";
import { discard, exchange, type Restored, unpack } from "../../components/lifecycle/data/restore";
import { restoreHostFiles } from "../../components/lifecycle/data/restore-steps";
import type { Release } from "../../components/releases/schema";
import { sharedStorage } from "../../components/volumes/live/folders";
import { withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { UsageError } from "../command-line";
import { otherMajorProblem } from "../restore/databases";
import { describeGaps, listDamaged } from "../restore/gaps";
import { agreed } from "../run";
import type { SiteContext } from "../site";
import { chooseBackups } from "./choose";
import type { Choice, Journal, Replacement } from "./journal";
import { allClaims, replacesCluster } from "./plan";
import { hostScript } from "./script";

/** @throws UsageError */
export async function restoreLost(
  journal: Journal,
  args: RepositoryChoice & { readonly yes: boolean },
  context: SiteContext,
): Promise<void> {
  const { site, session, say } = context;
  const replacement = journal.read();
  const stepOf = ({ release }: { release: string }) => `restore ${release}`;
  let { choices } = replacement;
  if (choices === undefined) {
    const lost = replacement.lost.filter((one) => !replacement.done.includes(stepOf(one)));
    choices = await chooseBackups({ ...replacement, lost }, args, context);
    if (!args.yes && !(await agreed(context, "restore these")))
      throw new UsageError("The releases stay stopped.");
    journal.write({ choices });
  }
  const backupsOf = await readableArchives("a release", args, context);
  for (const [index, choice] of choices.entries())
    await journal.once(stepOf(choice), async () => {
      say(`Restoring ${choice.release} (${index + 1} of ${choices.length}).`);
      const restored = [...(await restoreFolders(choice, journal, context))];
      if (choice.archive !== undefined) {
        const backup =
          backupsOf(choice.release).find(({ name }) => name === choice.archive) ??
          reject(choice.archive, "is gone", journal);
        restored.push(...(await restoreVolumes(choice, backup, journal, context)));
      }
      const gaps = describeGaps(restored);
      if (gaps !== undefined)
        journal.write({ gaps: [...journal.read().gaps, `${choice.release}: ${gaps}`] });
    });
  for (const host of site.hosts) {
    const claims = replacement.lost.filter((one) => one.host === host.name && !isHostPath(one));
    const folders = claims.flatMap(({ release, name, folder }) =>
      name === allClaims
        ? (choices.find((one) => one.release === release)?.volumes ?? []).map(
            (claim) => `${folder}/${claim}/data`,
          )
        : folder,
    );
    if (folders.length > 0)
      await session.run(accessOf(host), {
        text: hostScript("complete_claims"),
        vars: { folders: folders.join(" ") },
      });
  }
}

/** Has the next run choose again, without this archive. */
function reject(archive: string, reason: string, journal: Journal): never {
  journal.write({ choices: undefined, damaged: [...journal.read().damaged, archive] });
  throw new UsageError(`The backup ${archive} ${reason}. The next run offers another one.`);
}

async function restoreFolders({ folders }: Choice, journal: Journal, context: SiteContext) {
  const all = [];
  for (const { host, folder, archive } of folders) {
    const found =
      (await archivesOfOwner(host, context))?.find(({ name }) => name === archive) ??
      reject(archive, "is gone", journal);
    all.push({ name: folder, ...(await restoreHostFiles(found, folder, undefined, context)) });
    listDamaged(all.at(-1)!, context);
  }
  return all;
}

async function restoreVolumes(
  choice: Choice,
  kept: StoredBackup,
  journal: Journal,
  context: SiteContext,
): Promise<Restored[]> {
  const release = releaseNamed(context.site, choice.release);
  const [backup, replacement] = [await openBackup(kept, context), journal.read()];
  const planned = [];
  for (const name of choice.volumes)
    planned.push(await place(release, await select(backup, name, context), replacement, context));
  const unpacked = await unpack(planned, context);
  for (const one of unpacked) listDamaged(one, context);
  if (unpacked.some(({ isLive, damaged = [] }) => !isLive && damaged.length > 0)) {
    await discard(unpacked, context);
    reject(kept.name, "is damaged, and consistent only as a whole", journal);
  }
  await exchange(unpacked, context);
  await restoreSecrets(release, await secretsIn(backup, release, context), context);
  const problem = otherMajorProblem(release, backup, unpacked);
  if (problem !== undefined) {
    context.say(`  warning: ${problem}.`);
    journal.write({ gaps: [...journal.read().gaps, `${release.name}: ${problem}`] });
  }
  return unpacked;
}

/** Finds out where a volume goes, and makes sure that its folder exists and is not in use. */
async function place(
  release: Release,
  volume: Selection,
  { lost, formers }: Replacement,
  { site, session }: SiteContext,
): Promise<Restored> {
  const [{ name, by }, { namespace }] = [volume, release];
  const claim = `${namespace}/${name}`;
  const isLost = lost.some(
    (one) => one.release === release.name && [name, allClaims].includes(one.name),
  );
  const destination = isHostPath(volume)
    ? destinationOfPath(site, release, name, by.host)!
    : {
        ...destinationOfClaim(
          site,
          claim,
          declaredLocations(site, release).get(claim) ?? sharedStorage,
          by.host,
        ),
        isNew: isLost,
      };
  if (isLost && isHostPath(volume))
    await session.run(accessOf(destination.host), {
      text: 'mkdir -p "$folder"',
      vars: { folder: destination.directory },
    });
  for (const host of replacesCluster(site, formers) && !isLost ? withRole(site, "worker") : [])
    if (host.state === "present")
      await session.run(accessOf(host), {
        text: hostScript("await_no_containers"),
        vars: { namespace },
      });
  return { ...volume, ...destination, namespace };
}
