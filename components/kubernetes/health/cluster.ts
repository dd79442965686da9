import { isNode, withRole } from "#inventory/site";
import { command } from "#inventory/suggest";
import { words } from "#provider/text";
import { type ClusterObject, listClusterObjects, unreadyAmong } from "../live/pods/cluster-objects";
import { isFailing, isReady, maxListedPods, shouldRun, troubleOf } from "../live/pods/pod";
import { renderLog } from "../../releases/diagnosis/logs";
import { allowAdvice, allows } from "../../releases/schema/allowances";
import { unlimited } from "../../releases/schema/resources";
import { counted, DAY_SECONDS, duration } from "../../common/units";
import { clusterObjects, clusterScript, releaseOfContainer } from "./objects";
import {
  askedFor,
  hasTimedOut,
  namesOf,
  type Problem,
  repairAdvice,
  type Survey,
  TIMEOUT_SECONDS,
  type Topic,
  unknown,
} from "../../common/health-topic";

const questions = {
  cluster: listClusterObjects(TIMEOUT_SECONDS),
  api: { text: clusterScript("report_api") },
  etcd: { text: clusterScript("report_etcd") },
};

/** An older OOM kill is not reported. */
const OOM_SECONDS = 7 * DAY_SECONDS;

/** Every control plane is asked, since nobody knows in advance which of them answers. */
export const clusterTopic: Topic = {
  questions: (_site, { roles }) => (roles.includes("control-plane") ? questions : {}),

  evaluate(survey) {
    const servers = askedFor(survey, "cluster");
    if (servers.length === 0) return unknown;
    const members = askedFor(survey, "etcd");
    const unhealthy = members.filter(({ facts }) => !facts["health"]?.includes('"health":"true"'));
    const planes = withRole(survey.site, "control-plane").length;
    const etcd = `etcd healthy on ${members.length - unhealthy.length} of ${planes}`;
    const silent = servers.filter(({ facts }) => facts["objects"] === undefined);
    const readiness = askedFor(survey, "api");
    const unready = readiness.filter(
      ({ host, facts }) => !facts["ready"] && !silent.some((member) => member.host === host),
    );
    const ofPlatform = (problem: string): Problem => ({
      subject: "cluster",
      problem,
      advice: repairAdvice(survey),
      severity: "blocking",
    });
    const failing = (what: string, some: typeof servers, probes = some): Problem[] =>
      some.length === 0
        ? []
        : [{ ...ofPlatform(`${what} on ${namesOf(some)}`), timeouts: probes.filter(hasTimedOut) }];
    const problems = [
      ...lostEtcd(survey),
      // It covers the next problem, and so rests on that probe too.
      ...failing("its API does not answer", silent, [...silent, ...readiness]),
      ...failing("its API server is not ready", unready),
      ...failing("etcd is not healthy", unhealthy),
      ...virtualIpProblems(survey).map(ofPlatform),
    ];
    const objects = clusterObjects(survey);
    if (objects === undefined) return { summary: `no API, ${etcd}`, problems };

    const nodes = objects.filter(({ kind }) => kind === "Node");
    const pods = objects.filter((object) => object.kind === "Pod" && shouldRun(object));
    const ready = (all: readonly ClusterObject[], noun: string) =>
      `${all.filter(isReady).length} of ${counted(all.length, noun)}`;
    return {
      summary: `${ready(nodes, "node")} and ${ready(pods, "pod")} ready, ${etcd}`,
      problems: [
        ...problems,
        ...nodeProblems(nodes, survey),
        ...podProblems(unreadyAmong(objects), survey),
        ...pods.flatMap((pod) => memoryKills(pod, survey)),
      ],
    };
  },
};

/** If another member is intact, no backup is needed. */
function lostEtcd(survey: Survey): Problem[] {
  const { site, stack } = survey;
  const damaged = askedFor(survey, "etcd").filter(({ facts }) => facts["damaged"]);
  if (damaged.length < withRole(site, "control-plane").length || !site.backups) return [];
  return [
    {
      subject: "cluster",
      problem: `the database of etcd is damaged on ${namesOf(damaged)}`,
      advice: `Run \`${command("restore", `--cluster --stack ${stack}`)}\`, which takes its last snapshot from the backups.`,
      severity: "blocking",
    },
  ];
}

/** A host that has not answered may have the virtual IP. */
function virtualIpProblems(survey: Survey): string[] {
  const address = survey.site.kubernetes?.address;
  if (address === undefined || survey.unreachable.length > 0) return [];
  const held = askedFor(survey, "services").some(
    ({ answer, facts }) =>
      !answer || words(facts["addresses"]).some((assigned) => assigned.startsWith(`${address}/`)),
  );
  return held ? [] : [`no host has the virtual IP ${address}`];
}

/**
 * Only of hosts that answer. The others are reported as unreachable, or are declared `offline` or
 * `stopped`.
 */
function nodeProblems(nodes: readonly ClusterObject[], survey: Survey): Problem[] {
  const hosts = survey.answered.map(({ host }) => host).filter(isNode);
  return hosts.flatMap(({ name: subject }): Problem[] => {
    const node = nodes.find(({ metadata }) => metadata.name === subject);
    if (node === undefined || !isReady(node)) {
      const problem = node ? "the node is not ready" : "is not in the cluster";
      return [{ subject, problem, advice: repairAdvice(survey), severity: "blocking" }];
    }
    const pressure = node.status.conditions?.find(
      ({ type, status }) => type.endsWith("Pressure") && status === "True",
    );
    if (pressure)
      return [
        {
          subject,
          problem: `has ${pressure.type}`,
          advice: `Free some resources; \`npx croft kubectl -- describe node ${subject}\` says more.`,
        },
      ];
    const advice = `Once the work on it is done, run \`npx croft kubectl -- uncordon ${subject}\`.`;
    return node.cordoned ? [{ subject, problem: "is cordoned", advice }] : [];
  });
}

function podProblems(unready: readonly ClusterObject[], survey: Survey): Problem[] {
  const { now } = survey;
  const failing = unready.filter((pod) => isFailing(pod, now));
  const listed = failing.slice(0, maxListedPods);
  const problems = unready.map((pod): Problem => {
    const { namespace, metadata, owner, namePrefix, node } = pod;
    return {
      subject: `pod ${namespace}/${metadata.name}`,
      ...explainPod(pod, survey),
      // A Deployment's pod has another name after a drain.
      key: `pod ${namespace}/${owner === "ReplicaSet" ? `${namePrefix}*` : metadata.name} is not ready`,
      // Jobs come and go, so their pods say nothing about what maintenance has done.
      ...(owner !== "Job" && { severity: node === "" ? "degraded" : "starting" }),
      ...(!listed.includes(pod) && { unlisted: true }),
    };
  });
  if (failing.length === listed.length) return problems;
  const problem = `${failing.length} pods in all are not ready`;
  return [
    ...problems,
    { subject: "cluster", problem, advice: "`npx croft kubectl -- get pods -A` lists them." },
  ];
}

function explainPod(pod: ClusterObject, { site, examinations }: Survey) {
  const { namespace, metadata, namePrefix } = pod;
  // A Deployment from images has the name of its main container.
  const deployment = namePrefix.replace(/-[^-]+-$/, "");
  const container = pod.status.containerStatuses?.[0]?.name ?? deployment;
  const release = releaseOfContainer(site, namespace, metadata.name, container)?.name;
  const isRunning = pod.status.containerStatuses?.some(
    ({ ready, state }) => !ready && state.running,
  );
  const restart = release && isRunning ? ` If it hangs, run \`npx croft restart ${release}\`.` : "";
  const general = `\`npx croft kubectl -- -n ${namespace} describe pod ${metadata.name}\` and its logs say more.`;
  const found = examinations
    ?.get(release ?? "")
    ?.diagnoses.find((diagnosis) => diagnosis.pod === metadata.name);
  if (found === undefined) return { release, problem: troubleOf(pod), advice: general + restart };
  const log = renderLog(found.container ?? "", found.log);
  return { release, problem: found.cause, advice: (found.advice ?? general) + restart, log };
}

/** Such a container is ready again within seconds, so nothing else shows it. */
function memoryKills(
  { namespace, metadata, status }: ClusterObject,
  { site, now }: Survey,
): Problem[] {
  return [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].flatMap(
    ({ name, restartCount = 0, state, lastState }) => {
      const { reason, finishedAt = "" } = state.terminated ?? lastState.terminated ?? {};
      const age = (now.getTime() - Date.parse(finishedAt)) / 1000;
      const release = releaseOfContainer(site, namespace, metadata.name, name);
      if (reason !== "OOMKilled" || age > OOM_SECONDS || (release && allows(release, "oom-kills")))
        return [];
      const limit = release?.programs?.find((container) => container.name === name)?.memory;
      const remedy =
        limit === unlimited
          ? "It has no limit, so its node ran out of memory. Give the largest containers a `memory` limit."
          : limit
            ? `Raise its \`memory\`, which is ${limit}.`
            : "Raise its memory limit.";
      return {
        subject: `pod ${namespace}/${metadata.name}`,
        problem: `${name} was killed for lack of memory ${duration(age)} ago, and has restarted ${counted(restartCount, "time")}`,
        advice: release ? `${remedy} ${allowAdvice(release.name, "oom-kills")}.` : remedy,
      };
    },
  );
}
