import { backupConstants, releaseSeries } from "../../components/backups/live/places";
import { type HostBackupPlan, releaseBackupHosts } from "../../components/backups/plan";
import { nodeConstants } from "../../components/kubernetes/live/shell";
import type { Release } from "../../components/releases/schema";
import { planVolumes } from "../../components/volumes/plan";
import { withRole } from "../../inventory/site";
import { accessOf } from "../../provider/access";
import { shellScripts } from "../../provider/shell-file";
import { rows } from "../../provider/text";
import { allArchivesOf, type Archive, chosen, describeArchive, TIMEOUT_SECONDS } from "../archives";
import { UsageError } from "../command-line";
import {
  awaitReady,
  claimsOf,
  releaseNamed,
  volumesOf,
  whileLeased,
  whileStopped,
} from "../release-volumes";
import { agreed } from "../run";
import type { SiteContext } from "../site";

const script = shellScripts(__dirname, "release.sh", { ...nodeConstants, ...backupConstants });
const CLAIMS = script("claims_in_archive");
const UNPACK = script("unpack_claims");
const EXCHANGE = script("exchange_claims");
const REFRESH = script("refresh_claims");

/** A backup, and the host in whose repository it is. */
type Kept = Archive & { readonly by: HostBackupPlan };

/**
 * Queries every host that may once have backed up releases, and reports those that are unreachable.
 * @returns the backups of a release, oldest first
 */
export async function releaseArchives(context: SiteContext): Promise<(release: string) => Kept[]> {
  const lists = releaseBackupHosts(context.site).map(async (by) => {
    const { name, state } = by.host;
    try {
      if (state !== "present") throw new Error(`it is declared ${state}`);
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

/** Unpacks a backup next to a release's volumes, and stops the release only to swap them. @throws UsageError */
export async function restoreRelease(
  args: { readonly release: string; readonly at?: string; readonly yes: boolean },
  context: SiteContext,
): Promise<boolean> {
  const { site, session, say } = context;
  const release = releaseNamed(site, args.release);
  const { name, namespace } = release;
  const directory = planVolumes(site)?.directory;
  if (directory === undefined) throw new UsageError(`${name} has no volumes`);
  const archives = (await releaseArchives(context))(name);
  if (archives.length === 0 && !site.backups?.releases?.some((one) => one.name === name))
    throw new UsageError(
      `${name} has no backups of its own: \`backups.releases\` does not name it`,
    );
  const backup = chosen(name, archives, args.at);
  const { by, time, name: archive } = backup;
  const run = async (text: string, more = {}) => {
    const vars = { repository: by.repository, archive, ...more };
    const options = { timeoutSeconds: TIMEOUT_SECONDS };
    return rows((await session.run(accessOf(by.host), { text, vars }, options)).stdout);
  };

  const kept = (await run(CLAIMS)).map((folder) => folder.split("/")[0]!);
  const claims = await announce(release, time, kept, context);
  for (const line of await describeArchive(by, backup, context)) say(`  ${line}`);
  if (!args.yes && !(await agreed(context, "restore it"))) return false;

  const vars = { directory, namespace, claims: claims.join(" ") };
  say(`Unpacking the backup on ${by.host.name}.`);
  const exchange = async () => {
    for (const folder of await run(EXCHANGE, vars))
      say(`  The former data stay in ${folder} until you remove them.`);
    const workers = withRole(site, "worker").filter(({ state }) => state === "present");
    // An unreachable worker gets no pod, so its failure is ignored.
    await Promise.allSettled(
      workers.map((one) => session.probe(accessOf(one), { text: REFRESH, vars })),
    );
  };
  await whileLeased(release, context, async () => {
    await run(UNPACK, vars);
    await whileStopped(release, context, exchange);
  });
  return reportReadiness(release, context);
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

/** Prints what will happen. @param kept the backup's claims @returns those of them that the release has */
async function announce(
  release: Release,
  time: string,
  kept: readonly string[],
  context: SiteContext,
) {
  const { name } = release;
  const { site, say } = context;
  const present = await claimsOf(release, context);
  const claims = kept.filter((claim) => present.includes(claim));
  if (claims.length === 0)
    throw new UsageError(
      `${name} has none of the volumes that it had on ${time} (${kept.join(", ")}); declare them, and run \`pulumi up\` first`,
    );
  const paths = volumesOf(site, release).flatMap(({ claim, folder }) => (claim ? [] : [folder]));
  const others = (all: readonly string[]) =>
    [...new Set(all)].filter((one) => !claims.includes(one));
  say(`${name} goes back to ${time}, and stops for a moment. Other releases keep running.`);
  for (const one of claims) say(`  ${one} is replaced; what it has now is kept beside it.`);
  for (const one of others([...present, ...paths]))
    say(`  ${one} is not in the backup, and stays as it is.`);
  for (const one of others(kept))
    say(`  ${one} is no longer a volume of ${name}, and is left out.`);
  return claims;
}
