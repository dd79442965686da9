import { isReady, troubleOf } from "../../../components/kubernetes/live/pods/pod";
import { allowAdvice, allows } from "../../../components/releases/allowances";
import { isNode, withRole } from "../../../inventory/site";
import { words } from "../../../provider/text";
import { clusterObjects, type Item, releaseOfContainer } from "../cluster-objects";
import {
  askedFor,
  type Attention,
  namesOf,
  repairAdvice,
  statusScript,
  type Survey,
  type Topic,
  unknown,
} from "../topic";
import { counted, DAY_SECONDS, duration } from "../../units";

const questions = {
  cluster: { text: statusScript("report_cluster") },
  etcd: { text: statusScript("report_etcd") },
};

/** A pod may take this long to become ready. */
const START_SECONDS = 120;
/** How many pods are described: the others mostly have the same problem. */
const TOLD = 3;

/** An older kill for memory is not reported. */
const OOM_SECONDS = 7 * DAY_SECONDS;

/** Every control plane is asked, since nobody knows before which of them answers. */
export const cluster: Topic = {
  questions: (_site, { roles }) => (roles.includes("control-plane") ? questions : {}),

  judge(survey) {
    const servers = askedFor(survey, "cluster");
    if (servers.length === 0) return unknown;
    const members = askedFor(survey, "etcd");
    const sick = members.filter(({ facts }) => !facts["health"]?.includes('"health":"true"'));
    const planes = withRole(survey.site, "control-plane").length;
    const etcd = `etcd healthy on ${members.length - sick.length} of ${planes}`;
    const mute = servers.filter(({ facts }) => facts["objects"] === undefined);
    const attention = [
      ...(mute.length > 0 ? [`its API does not answer on ${namesOf(mute)}`] : []),
      ...(sick.length > 0 ? [`etcd is not healthy on ${namesOf(sick)}`] : []),
      ...addressProblems(survey),
    ].map((problem) => ({ subject: "cluster", problem, advice: repairAdvice(survey) }));
    const items = clusterObjects(survey);
    if (items === undefined) return { summary: `no API, ${etcd}`, attention };

    const nodes = items.filter(({ kind }) => kind === "Node");
    const pods = items.filter(
      ({ kind, deleted, status: { phase } }) =>
        kind === "Pod" && !deleted && phase !== "Succeeded" && phase !== "Failed",
    );
    const ready = (all: readonly Item[], noun: string) =>
      `${all.filter(isReady).length} of ${counted(all.length, noun)}`;
    return {
      summary: `${ready(nodes, "node")} and ${ready(pods, "pod")} ready, ${etcd}`,
      attention: [
        ...attention,
        ...nodeTroubles(nodes, survey),
        ...podTroubles(pods, nodes, survey),
        ...pods.flatMap((pod) => memoryKills(pod, survey)),
      ],
    };
  },
};

/** Of the address that moves. A host that has not answered may have it. */
function addressProblems(survey: Survey): string[] {
  const address = survey.site.kubernetes?.address;
  if (address === undefined || survey.unheard.length > 0) return [];
  const held = askedFor(survey, "machine").some(
    ({ answer, facts }) =>
      !answer || words(facts["addresses"]).some((one) => one.startsWith(`${address}/`)),
  );
  return held ? [] : [`no host has its address ${address}`];
}

/** Of hosts that answer: the others are told already, or declared away. */
function nodeTroubles(nodes: readonly Item[], survey: Survey): Attention[] {
  const hosts = survey.heard.map(({ host }) => host).filter(isNode);
  return hosts.flatMap(({ name }) => {
    const told = (problem: string, advice = repairAdvice(survey)) => [
      { subject: name, problem, advice },
    ];
    const node = nodes.find(({ metadata }) => metadata.name === name);
    if (node === undefined) return told("is not in the cluster");
    if (!isReady(node)) return told("is not ready for pods");
    const pressure = node.status.conditions?.find(
      ({ type, status }) => type.endsWith("Pressure") && status === "True",
    );
    if (pressure)
      return told(
        `has ${pressure.type}`,
        `Make room; \`kubectl describe node ${name}\` says more.`,
      );
    if (node.cordoned !== "true") return [];
    return told(
      "takes no new pods",
      `Once the work on it is done, run \`kubectl uncordon ${name}\`.`,
    );
  });
}

function podTroubles(pods: readonly Item[], nodes: readonly Item[], { now }: Survey): Attention[] {
  const lost = nodes.filter((node) => !isReady(node)).map(({ metadata }) => metadata.name);
  const stuck = pods.filter(
    (pod) =>
      !isReady(pod) &&
      !lost.includes(pod.node ?? "") &&
      now.getTime() - Date.parse(pod.created) > START_SECONDS * 1000,
  );
  const told = stuck.slice(0, TOLD).map((pod) => ({
    subject: `pod ${pod.namespace}/${pod.metadata.name}`,
    problem: troubleOf(pod),
    advice: `\`kubectl -n ${pod.namespace} describe pod ${pod.metadata.name}\` and its logs say more.`,
  }));
  if (stuck.length <= TOLD) return told;
  const problem = `${stuck.length} pods in all are not ready`;
  return [...told, { subject: "cluster", problem, advice: "`kubectl get pods -A` lists them." }];
}

/** Such a container is ready again within seconds, so nothing else shows it. */
function memoryKills({ namespace, metadata, status }: Item, { site, now }: Survey): Attention[] {
  return (status.containerStatuses ?? []).flatMap(
    ({ name, restartCount = 0, state, lastState }) => {
      const { reason, finishedAt = "" } = state.terminated ?? lastState.terminated ?? {};
      const age = (now.getTime() - Date.parse(finishedAt)) / 1000;
      const release = releaseOfContainer(site, namespace, metadata.name, name);
      if (reason !== "OOMKilled" || age > OOM_SECONDS || (release && allows(release, "oom-kills")))
        return [];
      const limit = release?.programs?.find((one) => one.name === name)?.memory;
      const remedy = limit ? `Raise its \`memory\`, which is ${limit}.` : "Raise its memory limit.";
      return {
        subject: `pod ${namespace}/${metadata.name}`,
        problem: `${name} was killed for lack of memory ${duration(age)} ago, and has restarted ${counted(restartCount, "time")}`,
        advice: release ? `${remedy} ${allowAdvice(release.name, "oom-kills")}.` : remedy,
      };
    },
  );
}
