import { type HostBackupPlan, planBackups } from "../../components/data/backups/plan";
import { confining } from "../../components/data/lifecycle/confine";
import {
  type Archive,
  archiveScript,
  archivesOf,
  chosen,
  inspectArchive,
  type ReadableArchive,
  stalePathWarnings,
  TIMEOUT_SECONDS,
} from "../../components/data/recovery/archives";
import { readerVars } from "../../components/data/recovery/readers";
import {
  releaseArchives,
  type RepositoryChoice,
} from "../../components/data/recovery/repositories";
import { restoreHostFiles } from "../../components/data/recovery/restore-steps";
import { writableFoldersOn } from "../../components/data/volumes/writable";
import { didYouMean } from "../../inventory/suggest";
import { accessOf } from "../../provider/access";
import { shellFile } from "../../provider/shell-file";
import { UsageError } from "../command-line";
import { agreed } from "../run";
import type { SiteContext } from "../site";
import { restoreCluster } from "./cluster";
import { describeGaps, listDamaged } from "./gaps";
import { restoreRelease } from "./release";
import { listFiles, restoreElsewhere } from "./release-files";

/** The parsed command line. */
export interface RestoreArgs extends RepositoryChoice {
  readonly stack: string;
  /** @default absent: list the backups of all hosts */
  readonly host?: string;
  /**
   * The file or folder to restore.
   * @default absent: list the host's backups, or restore the whole release
   */
  readonly path?: string;
  /** Prefix of the backup's time, as listed. @default absent: the newest */
  readonly at?: string;
  /** Folder to restore into. @default absent: the original location */
  readonly to?: string;
  /** The release whose volumes to restore. @default absent: none */
  readonly release?: string;
  /** List the files of the release's backup, and restore nothing. @default absent */
  readonly list?: true;
  /** Restore the cluster instead of files. */
  readonly cluster: boolean;
  /** Download the copy from the bucket, and restore nothing. @default absent */
  readonly fetchCopy?: true;
  /** Read the copy instead of the site's repositories. @default absent */
  readonly fromCopy?: true;
  /** Do not ask for confirmation. */
  readonly yes: boolean;
}

const SURVEY = archiveScript(`cat >"$work/survey.py" <<'END' || exit
${shellFile(__dirname, "survey.py")}END
survey_path "$@"`);

/**
 * Lists backups, or restores a file or folder.
 * @returns whether everything asked for was done
 * @throws UsageError
 */
export async function restore(args: RestoreArgs, context: SiteContext): Promise<boolean> {
  const plans = planBackups(context.site);
  if (plans.length === 0)
    throw new UsageError(`${args.stack} has no backups: its inventory has no \`backups\` section`);
  const { host, path, release, to } = args;
  if (release !== undefined && args.list) return listFiles({ ...args, release }, context);
  if (release !== undefined && to !== undefined)
    return restoreElsewhere({ ...args, release, path: path!, to }, context);
  if (release !== undefined) return restoreRelease({ ...args, release }, context);
  if (args.cluster) return restoreCluster(args, plans, context);
  if (host === undefined) return listAll(plans, context);
  const plan = plans.find((plan) => plan.host.name === host);
  if (plan === undefined) {
    const names = plans.map((plan) => plan.host.name);
    throw new UsageError(`there are no backups of ${host}; ${didYouMean(host, names)}`);
  }
  const archives = await archivesOf(plan, context);
  if (path !== undefined) return restorePath({ ...args, path }, plan, archives, context);
  for (const { time } of archives) context.say(time);
  if (archives.length === 0) context.say(`${host} has no backup yet`);
  return true;
}

/** One line for each host and release. An unreachable host does not hide the others. */
async function listAll(plans: readonly HostBackupPlan[], context: SiteContext): Promise<boolean> {
  const found = await Promise.allSettled(plans.map((plan) => archivesOf(plan, context)));
  for (const [n, result] of found.entries()) {
    const { name } = plans[n]!.host;
    if (result.status === "rejected") {
      context.say(`${name}: ${(result.reason as Error).message}`);
      continue;
    }
    context.say(`${name}: ${summary(result.value)}`);
  }
  if (context.site.kubernetes !== undefined) await listReleases(context);
  return found.every(({ status }) => status === "fulfilled");
}

/** Those that the inventory backs up, and removed ones that still have backups. */
async function listReleases(context: SiteContext): Promise<void> {
  const { site, say } = context;
  const expected = (site.backups?.releases ?? []).map(({ name }) => name);
  const found = await releaseArchives(context).catch((error: unknown) => {
    // Otherwise the lines of the hosts have said what is wrong with the repositories.
    if (expected.length > 0) throw error;
  });
  if (!found) return;
  for (const [host, why] of found.unreadable)
    say(`Backups of releases that ${host} has made are left out: ${why}`);
  for (const name of new Set([...expected, ...found.releases])) {
    const isRemoved = !site.releases.some((release) => release.name === name);
    say(
      `release ${name}: ${summary(found.of(name))}${isRemoved ? "; it is not in the inventory" : ""}`,
    );
  }
}

function summary(archives: readonly Archive[]): string {
  const { length } = archives;
  const newest = archives.at(-1);
  return newest === undefined
    ? "no backup yet"
    : `${length} ${length === 1 ? "backup" : "backups"}, the last of ${newest.time}`;
}

/** What a restore would change; `first` are some of the changed files. */
interface Survey {
  readonly files: number;
  readonly missing: number;
  readonly changed: number;
  readonly first: readonly string[];
}

async function restorePath(
  { path, at, to, yes }: RestoreArgs & { readonly path: string },
  plan: HostBackupPlan,
  archives: readonly ReadableArchive[],
  context: SiteContext,
): Promise<boolean> {
  const { session, say } = context;
  const { host } = plan;
  const archive = chosen(host.name, archives, at);
  const vars = { ...readerVars(archive.by), archive: archive.name, path };
  const options = { timeoutSeconds: TIMEOUT_SECONDS };
  const target = to === undefined ? path : to + path.slice(path.lastIndexOf("/"));
  const surveyed = await session.run(
    accessOf(host),
    {
      text: `set -- ${confining({ paths: [target], writable: writableFoldersOn(context.site, host) })}\n${SURVEY}`,
      vars: {
        ...vars,
        cut: String(to === undefined ? 0 : path.lastIndexOf("/")),
        into: to === undefined ? "/" : `${to}/`,
      },
    },
    options,
  );
  const { files, missing, changed, first } = JSON.parse(surveyed.stdout) as Survey;
  if (files === 0) throw new UsageError(`the backup of ${archive.time} has no files in ${path}`);
  say(`${host.name}: ${path} of ${archive.time} has ${count(files)}.`);
  say(
    `  ${count(missing)} will be created, and ${count(changed)} overwritten${changed > 0 ? ":" : "."}`,
  );
  for (const name of first) say(`  ${name}`);
  if (changed > first.length) say(`  and ${changed - first.length} more`);
  say("  Files that the backup does not have stay.");
  for (const line of (await inspectArchive(archive, context)).description) say(`  ${line}`);
  for (const line of await stalePathWarnings(plan, archive, path, context)) say(`  ${line}`);
  if (!yes && !(await agreed(context, "restore it"))) return false;
  const restored = { name: path, ...(await restoreHostFiles(archive, path, to, context)) };
  listDamaged(restored, context);
  const gaps = describeGaps([restored]);
  say(
    gaps
      ? `${host.name}: ${gaps}; --at takes an earlier backup. Any other files are restored.`
      : `${host.name}: restored`,
  );
  return gaps === undefined;
}

function count(files: number): string {
  return files === 1 ? "1 file" : `${files} files`;
}
