import {
  askedFor,
  type Problem,
  type Questions,
  repairAdvice,
  type Survey,
} from "#components/common/health-topic";
import { duration } from "#components/common/units";
import type { Host, Site } from "#inventory/site";
import { shellScripts } from "#provider/shell-file";
import { dataConstants } from "../../volumes/health/volume-list";
import { bucketConstants, copyProblem } from "../live/bucket";
import { backupConstants } from "../live/places";
import { planCopy } from "../plan-copy";

/** The functions of health.sh. */
export const backupsScript = shellScripts(__dirname, "health.sh", {
  ...dataConstants,
  ...backupConstants,
  ...bucketConstants,
});

const text = backupsScript("report_copy");

export const copyQuestions = (site: Site, host: Host): Questions =>
  planCopy(site)?.host === host ? { backupCopy: { text } } : {};

/** The age of the copy in the bucket, by the notes of the host that makes it. */
export function copyOf(survey: Survey): { summary: string; problems: Problem[] } {
  const host = planCopy(survey.site)?.host;
  if (host === undefined) return { summary: "", problems: [] };
  const only = (problem: string, advice: string) => [{ subject: host.name, problem, advice }];
  const [asked] = askedFor(survey, "backupCopy");
  if (asked?.answer === undefined) {
    const problem = `the backups are not copied to the bucket while it is ${host.state}`;
    const problems = host.state === "present" ? [] : only(problem, "Bring it back.");
    return { summary: "; the age of their copy is unknown", problems };
  }
  const { since, newest } = asked.facts;
  const none = "; not copied to the bucket yet";
  if (since === undefined)
    return { summary: none, problems: only("the bucket is not set up", repairAdvice(survey)) };
  const now = survey.now.getTime() / 1000;
  const problem =
    copyProblem(asked.facts, now) ??
    (newest === undefined ? "the backups have no copy in the bucket yet" : undefined);
  const advice =
    "`systemctl start croft-backup-copy` there makes one now; `journalctl -u croft-backup-copy` says more.";
  return {
    summary:
      newest === undefined ? none : `; copied to the bucket ${duration(now - Number(newest))} ago`,
    problems: problem === undefined ? [] : only(problem, advice),
  };
}
