import {
  askedFor,
  type Problem,
  repairAdvice,
  type Survey,
  type Topic,
  unknown,
} from "../../common/health-topic";
import { clusterObjects, listing } from "../../kubernetes/health/objects";
import { troubleOf } from "../../kubernetes/live/pods/pod";
import { type ScheduledJob, scheduledJobs } from "../containers/jobs";
import { graceSeconds, nextRun } from "../containers/schedule";
import { counted, duration } from "../../common/units";
import { rows } from "#provider/text";

/** A line for each CronJob and Job, without the pods' templates. */
const jobs = listing(
  "jobs",
  "cronjobs,jobs -A",
  "{.kind}|{.metadata.namespace}|{.metadata.name}|{.metadata.creationTimestamp}|{.metadata.ownerReferences[0].name}|{.spec.suspend}|{.status}",
);

/** A CronJob, or a Job, which is one run. */
interface Listed {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly created: string;
  /** The name of a run's CronJob. */
  readonly owner: string;
  readonly suspended: boolean;
  readonly status: {
    readonly lastScheduleTime?: string;
    readonly conditions?: readonly { type: string; status: string; message?: string }[];
  };
}

function parse(row: string): Listed {
  const [kind = "", namespace = "", name = "", created = "", owner = "", suspend, ...rest] =
    row.split("|");
  const status = JSON.parse(rest.join("|") || "{}") as Listed["status"];
  return { kind, namespace, name, created, owner, suspended: suspend === "true", status };
}

const endOf = ({ status }: Listed) =>
  status.conditions?.find(
    ({ type, status }) => status === "True" && ["Complete", "Failed"].includes(type),
  );

/** The containers with a `schedule`, and the CronJobs of charts. */
export const jobsTopic: Topic = {
  questions: (site, host) =>
    host.roles.includes("control-plane") && scheduledJobs(site.releases).length > 0 ? { jobs } : {},

  evaluate(survey) {
    const [fact] = askedFor(survey, "jobs").flatMap(({ facts }) => facts["jobs"] ?? []);
    if (fact === undefined) return unknown;
    const listed = rows(fact).map(parse);
    const each = scheduledJobs(survey.site.releases).map((job) => problemsOf(job, listed, survey));
    const sound = each.filter((problems) => problems.length === 0).length;
    return {
      summary: `${sound} of ${counted(each.length, "scheduled job")} on time and without a failure`,
      problems: each.flat(),
    };
  },
};

function problemsOf(job: ScheduledJob, listed: readonly Listed[], survey: Survey): Problem[] {
  const subject = `job ${job.namespace}/${job.name}`;
  const near = listed.filter(({ namespace }) => namespace === job.namespace);
  const cronJob = near.find(({ kind, name }) => kind === "CronJob" && name === job.name);
  if (cronJob === undefined)
    return [{ subject, problem: "has no CronJob", advice: repairAdvice(survey) }];
  const runs = near
    .filter(({ kind, owner }) => kind === "Job" && owner === job.name)
    .sort((left, right) => left.created.localeCompare(right.created));
  const found = [failure(runs, survey), miss(job, cronJob, runs, survey)];
  return found.flatMap((problem) => (problem ? { subject, ...problem } : []));
}

const secondsSince = (time: string | Date, { now }: Survey) =>
  (now.getTime() - new Date(time).getTime()) / 1000;

/** A failure stays until a later run has succeeded, also while that one is running. */
function failure(runs: readonly Listed[], survey: Survey) {
  const last = runs.findLast(endOf);
  const end = last && endOf(last);
  if (last === undefined || end?.type !== "Failed") return undefined;
  const { namespace, name, created } = last;
  const pod = clusterObjects(survey)?.find(
    (object) =>
      object.namespace === namespace && object.owner === "Job" && object.namePrefix === `${name}-`,
  );
  const kubectl = `npx croft kubectl -- -n ${namespace}`;
  return {
    problem: `its run of ${duration(secondsSince(created, survey))} ago has failed: ${pod ? troubleOf(pod) : end.message}`,
    advice: `\`${kubectl} ${pod ? "logs" : "describe"} job/${name}\` says more. This is reported until a run succeeds, or until \`${kubectl} delete job/${name}\`.`,
  };
}

function miss(job: ScheduledJob, cronJob: Listed, runs: readonly Listed[], survey: Survey) {
  const due = nextRun(job.schedule, new Date(cronJob.status.lastScheduleTime ?? cronJob.created))!;
  const late = secondsSince(due, survey);
  if (late <= graceSeconds) return undefined;
  const missed = `a run that was due ${duration(late)} ago has not started`;
  const kubectl = `npx croft kubectl -- -n ${job.namespace}`;
  const running = runs.find((run) => !endOf(run));
  if (running)
    return {
      problem: `${missed}, since the one before has not ended`,
      advice: `\`${kubectl} logs job/${running.name}\` shows what it does, and \`${kubectl} delete job/${running.name}\` ends it.`,
    };
  if (cronJob.suspended)
    return {
      problem: `${missed}, since the job is suspended`,
      advice: `Unless a backup or a restore is still running, \`npx croft up --stack ${survey.stack}\` resumes it.`,
    };
  return { problem: missed, advice: `\`${kubectl} describe cronjob ${job.name}\` says more.` };
}
