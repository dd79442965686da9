import {
  askedFor,
  namesOf,
  type Problem,
  repairAdvice,
  type Survey,
  type Topic,
  unknown,
} from "#components/common/health-topic";
import { allowAdvice, allows } from "#components/releases/schema/allowances";
import { operationOf } from "../../lifecycle/lease";
import { isWithRelease } from "../../volumes/backup-modes";
import { counted, DAY_SECONDS, duration, size } from "#components/common/units";
import { command } from "#inventory/suggest";
import type { Answer } from "#provider/kind";
import { rows } from "#provider/text";
import {
  describeSize,
  listVolumes,
  parseSizes,
  releaseBackupFacts,
} from "../../volumes/health/volume-list";
import { findMark } from "../live/archive-comment";
import { isOfHost, releaseSeries } from "../live/places";
import { parseSizeNote } from "../live/sizes";
import { planBackups } from "../plan";
import { planReleaseBackups, type ReleaseBackupPlan } from "../plan-releases";
import { backupsScript, copyOf, copyQuestions } from "./copy";
import { drillsOf, longStops } from "./downtime";
import {
  type Catalogs,
  catalogsOf,
  newestOfRelease,
  repositoryProblems,
  repositoryQuestions,
} from "./repositories";
import { runningOperations } from "../../lifecycle/health";

const text = backupsScript("report_backups");

/** Two nights, as for a preview and the alert BackupOld. */
const OLD_SECONDS = 2 * DAY_SECONDS;
const advice =
  "`journalctl -u croft-backup` there says more; `systemctl start croft-backup` makes one now.";

/** The first night has come by then: the timer starts within four hours of one o'clock. */
const DUE_SECONDS = DAY_SECONDS + 4 * 3600;

/** A first backup that is not due yet is only noted. */
type Finding = Problem & { readonly isEarly?: boolean };

const runningAdvice = "A backup is running now.";

/**
 * The repositories decide which backups exist. A host's notes can only add problems and their
 * details.
 */
export const backupsTopic: Topic = {
  questions(site, host) {
    const plan = planBackups(site).find((candidate) => candidate.host === host);
    const asServer = { ...repositoryQuestions(site, host), ...copyQuestions(site, host) };
    if (plan === undefined) return asServer;
    const ofReleases = planReleaseBackups(site);
    const releases = ofReleases?.by.host === host ? ofReleases.releases : [];
    const vars = {
      folders: plan.folders.join("\n"),
      releases: releases.map(({ name }) => name).join(" "),
    };
    return { backup: { text, vars }, ...asServer };
  },

  evaluate(survey) {
    const asked = askedFor(survey, "backup").filter(({ answer }) => answer);
    if (asked.length === 0) return unknown;
    const catalogs = catalogsOf(survey);
    const ages = asked
      .flatMap(({ host, facts }) => newestOfHost(host.name, facts, catalogs) ?? [])
      .map((time) => ageOf(time, survey));
    const unread = asked.filter(({ host }) => !catalogs.has(host.name));
    const hosts = counted(planBackups(survey.site).length, "host");
    const drills = drillsOf(survey);
    const copy = copyOf(survey);
    const releases = planReleaseBackups(survey.site)?.releases ?? [];
    const saved = releases.filter(({ name }) => newestOfRelease(name, catalogs)).length;
    const withoutHosts =
      saved === 0
        ? "none yet"
        : `${saved} of ${counted(releases.length, "release")} and 0 of ${hosts} backed up`;
    const summary =
      ages.length === 0
        ? withoutHosts
        : `${ages.length} of ${hosts} backed up, at most ${duration(Math.max(...ages))} ago`;
    const parts = [
      ...(unread.length < asked.length ? [summary] : []),
      ...(unread.length > 0 ? [`the backups of ${namesOf(unread)} could not be listed`] : []),
    ];
    const found = [
      ...asked.flatMap(({ host, facts }) => backupProblems(host.name, facts, catalogs, survey)),
      ...releases.flatMap((release) => releaseProblems(release, catalogs, survey)),
    ];
    const early = found.flatMap(({ isEarly, ...note }) => (isEarly ? note : []));
    return {
      summary: parts.join("; ") + copy.summary + drills.summary,
      incomplete: unread.length > 0,
      notes: [...early, ...longStops(survey), ...drills.notes],
      problems: [
        ...repositoryProblems(survey),
        ...found.filter(({ isEarly }) => !isEarly),
        ...copy.problems,
        ...drills.problems,
      ],
    };
  },
};

const ageOf = (time: string | number, { now }: Survey) => now.getTime() / 1000 - Number(time);

/**
 * Whether what is new on a host may wait for the next night. A host whose repository was replaced
 * has old data without a backup.
 */
function awaitsNight({ newest, since, replaced }: Answer["facts"], survey: Survey): boolean {
  const start = newest ?? (replaced ? undefined : since);
  return start !== undefined && ageOf(start, survey) < DUE_SECONDS;
}

/**
 * An archive is made before the rest of the night can fail, so an older note of the last success
 * counts. If a host has only failed since its backups were set up, only the archives from before
 * that count.
 */
function newestOfHost(host: string, facts: Answer["facts"], catalogs: Catalogs) {
  const { newest, since, failed } = facts;
  const before = newest === undefined && failed !== undefined ? Number(since) : Infinity;
  const archive = catalogs.get(host)?.findLast(({ name, time }) => isOfHost(name) && time < before);
  return archive && Math.min(archive.time, Number(newest ?? Infinity));
}

function backupProblems(
  subject: string,
  facts: Answer["facts"],
  catalogs: Catalogs,
  survey: Survey,
): Finding[] {
  const { since, failed } = facts;
  const isListed = catalogs.has(subject);
  const newest = isListed ? newestOfHost(subject, facts, catalogs) : facts["newest"];
  if (since === undefined)
    return [{ subject, problem: "backups are not set up", advice: repairAdvice(survey) }];
  const age = ageOf(newest ?? since, survey);
  const problems = [
    ...(age > OLD_SECONDS ? [`no backup for ${duration(age)}`] : []),
    ...(failed === undefined ? [] : [`the last backup has failed: ${failed}`]),
  ];
  const running = facts["running"] && runningAdvice;
  if (problems.length > 0)
    return [{ subject, problem: problems.join("; "), advice: running ?? advice }];
  if (newest !== undefined || !isListed) return shrunk(subject, facts["sizes:host"], survey);
  // A folder that was too large to measure is not among them.
  const measured = describeSize(0, ...parseSizes(facts["sizes"]).values());
  const problem = `has no backup yet (at least ${measured})`;
  return [
    {
      subject,
      problem,
      advice: running ?? "`systemctl start croft-backup` there makes the first one now.",
      isEarly: facts["newest"] === undefined && awaitsNight(facts, survey),
    },
  ];
}

function releaseProblems(
  release: ReleaseBackupPlan,
  catalogs: Catalogs,
  survey: Survey,
): Finding[] {
  const { site, stack } = survey;
  const facts = releaseBackupFacts(survey);
  if (facts?.["since"] === undefined) return [];
  const { name } = release;
  const subject = `release ${name}`;
  const note = facts[`sizes:${releaseSeries}${name}`];
  const own = listVolumes(survey).filter(
    (volume) => volume.release?.name === name && isWithRelease(volume.coverage),
  );
  const by = planReleaseBackups(site)!.by.host.name;
  const isDue = catalogs.has(by) && !(own.length === 0 && release.mayBeStateless);
  const lease = runningOperations(survey).get(name);
  const running = lease && operationOf(lease) === "backup" ? runningAdvice : undefined;
  const backUp = command("backup", `--release ${name} --stack ${stack}`);
  const restore = command("restore", `--release ${name} --stack ${stack}`);
  const newest = newestOfRelease(name, catalogs);
  if (isDue && newest === undefined) {
    const sizes = own.length === 0 ? [undefined] : own.map(({ bytes }) => bytes);
    const problem = `has no backup yet (${describeSize(...sizes)})`;
    // A night succeeds only with all releases, so this one is newer than the last. With a note, it
    // has had a backup.
    const isEarly =
      note === undefined && facts["failed"] === undefined && awaitsNight(facts, survey);
    return [{ subject, problem, advice: running ?? `Run \`${backUp}\`.`, isEarly }];
  }
  const problems: Problem[] = [];
  const either =
    running ?? `If it has lost its data, run \`${restore}\`. If not, run \`${backUp}\`.`;
  const add = (problem: string, advice = either) => problems.push({ subject, problem, advice });
  const isMarked = (mark: Parameters<typeof findMark>[0]) =>
    newest && findMark(mark, newest.name, [...catalogs.values()].flat());
  const age = newest ? ageOf(newest.time, survey) : 0;
  if (isDue && age > OLD_SECONDS) add(`no backup for ${duration(age)}`);
  const [cause, remedy = ""] = rows(facts[`problem:${name}`]);
  if (cause) add(`its last backup is not clean: ${cause}`, remedy);
  else if (isMarked("unclean") ?? isMarked("incomplete")) add("its last backup is not clean");
  if (allows(release, "shrinking-backups")) return problems;
  const always = ` ${allowAdvice(name, "shrinking-backups").replace("is intended", "is usual")}.`;
  const noted = shrunk(subject, note, survey, always);
  if (noted.length === 0 && isMarked("shrunk"))
    add("its last backup has shrunk to less than half", shrunkAdvice(survey) + always);
  return [...problems, ...noted];
}

const shrunkAdvice = ({ stack }: Survey) =>
  `If data are missing, restore an earlier backup. If not, run \`${command("backup", `accept-sizes --stack ${stack}`)}\`.`;

function shrunk(subject: string, note: string | undefined, survey: Survey, more = ""): Problem[] {
  return parseSizeNote(note)
    .filter(({ bytes, expected }) => bytes < expected)
    .map(({ part, bytes, expected }) => ({
      subject,
      problem: `the backup${part === "host" ? "" : ` of ${part}`} has shrunk from ${size(expected)} to ${size(bytes)}`,
      advice: shrunkAdvice(survey) + more,
    }));
}
