import {
  askedFor,
  clusterObjects,
  type Problem,
  repairAdvice,
  type Survey,
  type Topic,
} from "#components/site/health/index";
import { type ClusterObject, shouldRun } from "#components/kubernetes/index";
import { counted, DAY_SECONDS, duration } from "#components/common/units";
import { rows } from "#provider/text";
import { statusScript } from "../script";
import { runningOperations } from "./operations";

const questions = { evictions: { text: statusScript("report_evictions") } };

/** An older eviction is not reported. */
const EVICTION_SECONDS = 7 * DAY_SECONDS;

/** The cluster's topic, with the pods that are missing or were evicted. Neither has a bearing on maintenance. */
export const withPods = (cluster: Topic): Topic => ({
  questions: (site, host) => ({
    ...cluster.questions(site, host),
    ...(host.roles.includes("control-plane") && questions),
  }),

  judge(survey) {
    const verdict = cluster.judge(survey);
    const pods = clusterObjects(survey)?.filter(({ kind }) => kind === "Pod");
    if (pods === undefined) return verdict;
    return {
      ...verdict,
      problems: [
        ...verdict.problems,
        ...evictionProblems(pods, survey),
        ...missingPods(pods, survey),
      ],
    };
  },
});

function missingPods(pods: readonly ClusterObject[], survey: Survey): Problem[] {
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

/** The newest first. A Deployment keeps its evicted pod. Of a StatefulSet's or DaemonSet's only an event is left, for an hour. */
function evictionsOf(pods: readonly ClusterObject[], survey: Survey) {
  const [events] = askedFor(survey, "evictions").flatMap(({ facts }) => facts["evictions"] ?? []);
  const ofEvents = rows(events).map((row) => {
    const [node = "", pod = "", time, ...message] = row.split("|");
    return { node, pod, time, message: message.join("|") };
  });
  const ofPods = pods
    .filter(({ status }) => status.reason === "Evicted")
    .map(({ node, namespace, metadata, status: { conditions = [], message = "" } }) => ({
      node,
      pod: `${namespace}/${metadata.name}`,
      // A pod that its node has refused has no conditions.
      time: [
        metadata.creationTimestamp,
        ...conditions.flatMap((condition) => condition.lastTransitionTime ?? []),
      ]
        .sort()
        .at(-1),
      message,
    }));
  return [...ofEvents, ...ofPods]
    .map((failure) => ({
      ...failure,
      age: (survey.now.getTime() - Date.parse(failure.time ?? "")) / 1000,
    }))
    .filter(({ age }) => age <= EVICTION_SECONDS)
    .sort((a, b) => a.age - b.age);
}

/** One for each node, which may have evicted dozens. */
function evictionProblems(pods: readonly ClusterObject[], survey: Survey): Problem[] {
  const all = evictionsOf(pods, survey);
  return [...new Set(all.map(({ node }) => node))].map((subject) => {
    const own = all.filter(({ node }) => node === subject);
    const { pod, age, message } = own[0]!;
    const others = new Set(own.map((failure) => failure.pod)).size - 1;
    const more = others > 0 ? `, and ${counted(others, "other")} before it` : "";
    return {
      subject,
      problem: `has evicted the pod ${pod} ${duration(age)} ago${more}: ${message.trim()}`,
      advice:
        "Free what it was short of, or give it less to do. Then delete the evicted pods, which " +
        "`npx croft kubectl -- get pods -A --field-selector status.phase=Failed` lists.",
    };
  });
}
