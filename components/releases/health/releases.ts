import {
  additional,
  askedFor,
  type Problem,
  repairAdvice,
  type Survey,
  type Topic,
} from "../../common/health-topic";
import { clusterObjects, listing } from "../../kubernetes/health/objects";
import { shouldRun } from "../../kubernetes/live/pods/pod";
import { renderLog } from "../diagnosis/logs";
import { rows } from "#provider/text";
import { runningOperations } from "../../data/lifecycle/health";
import { checkedAnnotation } from "../kinds/release-check/passed";
import { skipDeleteHooksAdvice } from "../live/chart/removal";
import type { Release } from "../schema";

const checked = checkedAnnotation.replaceAll(".", "\\.");

/** A line for each of Helm's records that no later one has replaced. */
const revisions = listing(
  "revisions",
  "secrets -A -l owner=helm,status!=superseded",
  `{.metadata.namespace}|{.metadata.labels.name}|{.metadata.labels.version}|{.metadata.labels.status}|{.metadata.annotations.${checked}}`,
);

/** One of Helm's records. */
interface Revision {
  readonly namespace: string;
  readonly release: string;
  readonly revision: number;
  readonly status: string;
  readonly hasPassed: boolean;
}

function parse(row: string): Revision {
  const [namespace = "", release = "", revision, status = "", checked] = row.split("|");
  return { namespace, release, revision: Number(revision), status, hasPassed: Boolean(checked) };
}

/** Missing pods, and the releases whose last change has failed. Their old pods may still run. */
export const releasesTopic: Topic = {
  questions: (_site, { roles }) => (roles.includes("control-plane") ? { revisions } : {}),
  evaluate: (survey) => additional([...missingPods(survey), ...revisionProblems(survey)]),
};

function missingPods(survey: Survey): Problem[] {
  const pods = clusterObjects(survey)?.filter(({ kind }) => kind === "Pod");
  if (pods === undefined) return [];
  // An operation stops a release on purpose, and only the Leases show that one is running.
  if (!askedFor(survey, "leases").some(({ facts }) => facts["leases"])) return [];
  const busy = runningOperations(survey);
  // A ReplicaSet has the name of its Deployment, and a hash.
  const deployments = pods
    .filter((pod) => pod.owner === "ReplicaSet" && shouldRun(pod))
    .map(({ namespace, namePrefix }) => `${namespace}/${namePrefix.replace(/-[^-]+-$/, "")}`);
  return survey.site.releases
    .filter(({ name }) => !busy.has(name))
    .flatMap(({ name: release, namespace, programs = [] }) => {
      const keepsRunning = (pod: string) =>
        programs.some(({ name, replicas, schedule }) => name === pod && replicas > 0 && !schedule);
      return programs
        .filter(({ pod, runBefore }) => !runBefore && keepsRunning(pod))
        .filter(({ pod }) => !deployments.includes(`${namespace}/${pod}`))
        .map(({ name }) => ({
          subject: `release ${release}`,
          problem: `the container ${name} has no pod`,
          advice: `${repairAdvice(survey)} To keep it stopped, declare \`replicas: 0\`.`,
        }));
    });
}

function revisionProblems(survey: Survey): Problem[] {
  const [fact] = askedFor(survey, "revisions").flatMap(({ facts }) => facts["revisions"] ?? []);
  if (fact === undefined) return [];
  const records = rows(fact)
    .map(parse)
    .sort((first, second) => second.revision - first.revision);
  const busy = runningOperations(survey);
  return [
    ...survey.site.releases
      .filter(({ name }) => !busy.has(name))
      .flatMap((release) => lastChangeProblem(release, records, survey) ?? []),
    ...records.filter(({ status }) => status === "uninstalling").map(removalProblem),
  ];
}

/** @param revisions the newest first */
function lastChangeProblem(
  { name, namespace, chart }: Release,
  revisions: readonly Revision[],
  survey: Survey,
): Problem | undefined {
  const subject = `release ${name}`;
  const newest = revisions.find(
    (revision) => revision.release === name && revision.namespace === namespace,
  );
  // The containers of a release from images are reported one by one.
  if (newest === undefined)
    return chart
      ? { subject, problem: "is not installed", advice: repairAdvice(survey) }
      : undefined;
  if (newest.status === "uninstalling" || (newest.status === "deployed" && newest.hasPassed))
    return undefined;

  // A pod that should run has a problem of its own. That of a hook or a Job has ended.
  const running = (clusterObjects(survey) ?? [])
    .filter((object) => object.namespace === namespace && shouldRun(object))
    .map(({ metadata }) => metadata.name);
  const ended = survey.examinations?.get(name)?.diagnoses.find(({ pod }) => !running.includes(pod));
  const outcome = newest.status === "failed" ? "has failed" : "has failed, or is not finished";
  return {
    subject,
    release: name,
    problem: [`its last change ${outcome}`, ended?.cause ?? []].flat().join(": "),
    advice: [ended?.advice ?? [], repairAdvice(survey)].flat().join(" "),
    log: renderLog(ended?.container ?? "", ended?.log ?? []),
  };
}

function removalProblem(revision: Revision): Problem {
  return {
    subject: `release ${revision.release}`,
    problem: "its removal has failed, or is not finished",
    advice: skipDeleteHooksAdvice(revision),
  };
}
