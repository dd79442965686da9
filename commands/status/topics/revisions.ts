import {
  askedFor,
  clusterObjects,
  type Problem,
  repairAdvice,
  type Survey,
  type Topic,
} from "#components/site/health/index";
import { shouldRun } from "#components/kubernetes/index";
import {
  checkedAnnotation,
  type Release,
  renderLog,
  skipDeleteHooksAdvice,
} from "#components/releases/index";
import { rows } from "#provider/text";
import { statusScript } from "../script";
import { runningOperations } from "./operations";

const question = {
  text: statusScript("report_revisions"),
  vars: { checked: checkedAnnotation.replaceAll(".", "\\.") },
};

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

/** The cluster's topic, with the releases whose last change has failed. Their old pods may still run, and look well. */
export const withRevisions = (cluster: Topic): Topic => ({
  questions: (site, host) => ({
    ...cluster.questions(site, host),
    ...(host.roles.includes("control-plane") && { revisions: question }),
  }),

  judge(survey) {
    const verdict = cluster.judge(survey);
    const [fact] = askedFor(survey, "revisions").flatMap(({ facts }) => facts["revisions"] ?? []);
    if (fact === undefined) return verdict;
    const revisions = rows(fact)
      .map(parse)
      .sort((first, second) => second.revision - first.revision);
    const busy = runningOperations(survey);
    const problems = [
      ...survey.site.releases
        .filter(({ name }) => !busy.has(name))
        .flatMap((release) => lastChangeProblem(release, revisions, survey) ?? []),
      ...revisions.filter(({ status }) => status === "uninstalling").map(removalProblem),
    ];
    return { ...verdict, problems: [...verdict.problems, ...problems] };
  },
});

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
