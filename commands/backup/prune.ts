import { folderAt, isOfHost } from "../../components/data/backups/live/places";
import { serverScript } from "../../components/data/backups/live/server";
import { parseSizeNote } from "../../components/data/backups/live/sizes";
import { presentServers } from "../../components/data/backups/plan";
import { counted, size } from "../../components/common/units";
import { lastWithSnapshot, parseArchives } from "../../components/data/recovery/archives";
import { openRepository, type Reader } from "../../components/data/recovery/readers";
import { accessOf } from "../../provider/access";
import { rows } from "../../provider/text";
import { UsageError } from "../command-line";
import { agreed } from "../run";
import type { SiteContext } from "../site";
import { deleteArchives, runPruneStep, writtenRepositories } from "./deleting";
import { patternsOf, planPrune, type SurveyedRepository } from "./prune-plan";

const moreAdvice =
  "To free more, lower `backups.keep` in the inventory and run this again, or delete other files.";

/** Frees space on the backup disk. @throws UsageError */
export async function pruneBackups(yes: boolean, context: SiteContext): Promise<boolean> {
  try {
    return await prune(yes, context);
  } catch (error) {
    // The usual advice is this very command.
    const [cause] = /^[^]* is full(?=;)/.exec((error as Error).message) ?? [];
    if (cause === undefined) throw error;
    throw new UsageError(
      `${cause}, and Borg needs up to 1 GiB to delete backups. Move other files off that disk, and run this again`,
    );
  }
}

async function prune(yes: boolean, context: SiteContext): Promise<boolean> {
  const { site, say } = context;
  const readers = writtenRepositories(site);
  if (readers.length === 0) throw new UsageError("no host of this site makes backups");
  const repositories = [];
  for (const by of readers) repositories.push(await survey(by, context));
  const plans = planPrune(repositories).map((plan, at) => ({ ...plan, by: readers[at]! }));
  for (const { by, lines, leftovers } of plans) {
    for (const line of lines) say(line);
    if (leftovers.length === 0) continue;
    say(`${by.host.name}: these parts of deleted or unfinished backups are deleted:`);
    for (const name of leftovers) say(`  ${name}`);
  }
  const count = plans.flatMap(({ backups }) => backups).length;
  const deletes = count > 0 || plans.some(({ leftovers }) => leftovers.length > 0);
  if (deletes && !yes && !(await agreed(context, "delete them"))) return false;
  // A backup goes before its parts, so that an interruption leaves none that lacks one.
  for (const { by, backups, leftovers } of plans.toReversed()) {
    say(`Freeing the space in ${folderAt(by.repository)}.`);
    await deleteArchives(by, [...backups, ...leftovers], context);
  }
  say(`Deleted ${counted(count, "backup")}.`);
  return reportRoom(readers[0]!, context);
}

async function survey(by: Reader, context: SiteContext): Promise<SurveyedRepository> {
  context.say(`Reading ${folderAt(by.repository)}.`);
  const [{ facts }, { bypassesLock }] = await openRepository(by, context, (vars) =>
    runPruneStep("survey_repository", by, vars, context),
  );
  const listed = JSON.parse(facts["archives"]!) as {
    repository: { id: string };
    archives: { comment: string }[];
  };
  const archives = parseArchives(facts["archives"]!).map((archive, at) => ({
    ...archive,
    comment: listed.archives[at]!.comment,
  }));
  const periods = Object.entries(context.site.backups!.keep);
  const vars = {
    patterns: patternsOf(archives).join(" "),
    keep: [
      "--keep-within=2d",
      ...periods.map(([period, count]) => `--keep-${period}=${count}`),
    ].join(" "),
    // It will fail, and need not wait for that.
    ...(bypassesLock && { lock_options: "--lock-wait 1" }),
  };
  const expired = rows((await runPruneStep("print_expired", by, vars, context)).stdout);
  const hasShrunk = (key: string) =>
    key.startsWith("sizes:") &&
    parseSizeNote(facts[key]).some(({ bytes, expected }) => bytes < expected);
  const ofHost = archives.filter(({ name }) => isOfHost(name) && !name.includes(".checkpoint"));
  const mayLoseSnapshot = by.host.roles.includes("control-plane") && expired.some(isOfHost);
  return {
    ...{ host: by.host.name, id: listed.repository.id, archives, expired },
    shrunk: Object.keys(facts)
      .filter(hasShrunk)
      .map((key) => key.slice("sizes:".length)),
    lastSnapshot: mayLoseSnapshot ? await lastWithSnapshot(by, ofHost, context) : "",
  };
}

/** @returns false if the disk still takes no backup */
async function reportRoom({ repository }: Reader, { site, session, say }: SiteContext) {
  const [server] = presentServers(site);
  if (server === undefined) return true;
  const script = {
    text: serverScript('room_in "$folder"'),
    vars: { folder: folderAt(repository) },
  };
  const room = Number((await session.run(accessOf(server), script)).stdout);
  say(
    room > 0
      ? `The disk has room for ${size(room)} of new backups. ${moreAdvice}`
      : `The disk is still full: Borg needs at least ${size(-room)} more. ${moreAdvice}`,
  );
  return room > 0;
}
