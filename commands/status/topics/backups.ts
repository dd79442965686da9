import { releaseSeries } from "../../../components/backups/live/places";
import { planBackups } from "../../../components/backups/plan";
import { planReleaseBackups } from "../../../components/backups/plan-releases";
import {
  askedFor,
  type Problem,
  repairAdvice,
  type Survey,
  type Topic,
  unknown,
} from "../../../components/health/topic";
import { operationOf } from "../../../components/lifecycle/lease";
import { allowAdvice, allows } from "../../../components/releases/schema/allowances";
import { counted, DAY_SECONDS, duration, size } from "../../../components/units";
import { command } from "../../../inventory/suggest";
import type { Answer } from "../../../provider/kind";
import { rows } from "../../../provider/text";
import { statusScript } from "../script";
import {
  describeSize,
  listVolumes,
  parseSizeNote,
  parseSizes,
  releaseBackupFacts,
} from "../volume-list";
import { diskProblems, diskQuestions } from "./backup-disk";
import { copyOf, copyQuestions } from "./backup-copy";
import { longStops } from "./backup-downtime";
import { drillsOf } from "./drills";
import { runningOperations } from "./operations";

const text = statusScript("report_backups");

/** Two nights, as for a preview and the alert BackupOld. */
const OLD_SECONDS = 2 * DAY_SECONDS;
const advice =
  "`journalctl -u croft-backup` there says more; `systemctl start croft-backup` makes one now.";

const runningAdvice = "A backup is running now.";

/** By each host's own notes: opening a repository takes seconds, and its lock. */
export const backups: Topic = {
  questions(site, host) {
    const plan = planBackups(site).find((one) => one.host === host);
    const asServer = { ...diskQuestions(site, host), ...copyQuestions(site, host) };
    if (plan === undefined) return asServer;
    const ofReleases = planReleaseBackups(site);
    const releases = ofReleases?.by.host === host ? ofReleases.releases : [];
    const vars = {
      folders: plan.folders.join("\n"),
      releases: releases.map(({ name }) => name).join(" "),
    };
    return { backup: { text, vars }, ...asServer };
  },

  judge(survey) {
    const asked = askedFor(survey, "backup").filter(({ answer }) => answer);
    if (asked.length === 0) return unknown;
    const ages = asked
      .flatMap(({ facts }) => facts["newest"] ?? [])
      .map((time) => ageOf(time, survey));
    const hosts = counted(planBackups(survey.site).length, "host");
    const drills = drillsOf(survey);
    const copy = copyOf(survey);
    const releases = planReleaseBackups(survey.site)?.releases ?? [];
    const saved = releases.filter(({ name }) => hasBackup(name, releaseBackupFacts(survey))).length;
    const withoutHosts =
      saved === 0
        ? "none yet"
        : `${saved} of ${counted(releases.length, "release")} and 0 of ${hosts} backed up`;
    const summary =
      ages.length === 0
        ? withoutHosts
        : `${ages.length} of ${hosts} backed up, at most ${duration(Math.max(...ages))} ago`;
    return {
      summary: summary + copy.summary + drills.summary,
      notes: [...longStops(survey), ...drills.notes],
      problems: [
        ...diskProblems(survey),
        ...asked.flatMap(({ host, facts }) => backupProblems(host.name, facts, survey)),
        ...releaseProblems(survey),
        ...copy.problems,
        ...drills.problems,
      ],
    };
  },
};

const ageOf = (time: string, { now }: Survey) => now.getTime() / 1000 - Number(time);

const hasBackup = (release: string, facts: Answer["facts"] = {}) =>
  Boolean(facts[`sizes:${releaseSeries}${release}`] ?? facts[`cached:${release}`]);

function backupProblems(subject: string, facts: Answer["facts"], survey: Survey): Problem[] {
  const { since, newest, failed } = facts;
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
  if (newest !== undefined) return shrunk(subject, facts["sizes:host"], survey);
  // A folder that was too large to measure is not among them.
  const measured = describeSize(0, ...parseSizes(facts["sizes"]).values());
  const problem = `has no backup yet (at least ${measured})`;
  return [
    {
      subject,
      problem,
      advice: running ?? "`systemctl start croft-backup` there makes the first one now.",
    },
  ];
}

function releaseProblems(survey: Survey): Problem[] {
  const { site, stack } = survey;
  const facts = releaseBackupFacts(survey);
  if (facts?.["since"] === undefined) return [];
  return planReleaseBackups(site)!.releases.flatMap((release): Problem[] => {
    const { name } = release;
    const subject = `release ${name}`;
    const note = facts[`sizes:${releaseSeries}${name}`];
    if (!hasBackup(name, facts)) {
      const own = listVolumes(survey).filter(
        (one) => one.release?.name === name && (one.mode ? one.mode !== "none" : one.isClaim),
      );
      if (own.length === 0 && release.mayBeStateless) return [];
      const sizes = own.length === 0 ? [undefined] : own.map(({ bytes }) => bytes);
      const lease = runningOperations(survey).get(name);
      const advice =
        lease && operationOf(lease) === "backup"
          ? runningAdvice
          : `Run \`${command("backup", `--release ${name} --stack ${stack}`)}\`.`;
      return [{ subject, problem: `has no backup yet (${describeSize(...sizes)})`, advice }];
    }
    const [problem, advice = ""] = rows(facts[`problem:${name}`]);
    const always = ` ${allowAdvice(name, "shrinking-backups").replace("is intended", "is usual")}.`;
    return [
      ...(problem
        ? [{ subject, problem: `its last backup is not clean: ${problem}`, advice }]
        : []),
      ...(allows(release, "shrinking-backups") ? [] : shrunk(subject, note, survey, always)),
    ];
  });
}

function shrunk(
  subject: string,
  note: string | undefined,
  { stack }: Survey,
  more = "",
): Problem[] {
  return parseSizeNote(note)
    .filter(({ bytes, expected }) => bytes < expected)
    .map(({ part, bytes, expected }) => ({
      subject,
      problem: `the backup${part === "host" ? "" : ` of ${part}`} has shrunk from ${size(expected)} to ${size(bytes)}`,
      advice:
        `If data are missing, restore an earlier backup. If not, run \`${command("backup", `accept-sizes --stack ${stack}`)}\`.` +
        more,
    }));
}
