/** Why a release does not work. A run, `status` and `ps` all ask here. */
import type { HostAccess } from "#provider/access";
import type { Reader } from "#provider/kind";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import { maxListedPods, type Pod } from "../../kubernetes/live/pods/pod";
import type { Named } from "../../data/lifecycle/steps";
import { newestRevision } from "../live/record";
import { podsByWorkload } from "../kinds/release-objects/unready";
import { type Condition, type Finding, findingsOf, type PodEvent, type Remedy } from "./findings";
import { listenersOf, withListeners } from "./listeners";
import { logOf, quotableLines, renderLog } from "./logs";

/** What can be asked. */
export interface Sources {
  readonly api: KubernetesApi;
  /** @default absent: where containers listen stays unknown */
  readonly hosts?: { readonly reader: Reader; readonly nodes: readonly HostAccess[] };
}

export interface Examined extends Named {
  readonly isChart: boolean;
  /** They are masked. */
  readonly secrets: readonly string[];
}

/** One reason why a release is not ready, without secrets. */
export interface Diagnosis {
  readonly pod: string;
  /** Undefined for the pod as a whole. */
  readonly container: string | undefined;
  readonly condition: Condition;
  /** A clause: "db exited with 1". */
  readonly cause: string;
  /** The container's last lines. */
  readonly log: readonly string[];
  /** A sentence with the field to change; undefined if it may only need time. */
  readonly advice: string | undefined;
}

/**
 * The pod that each workload or unfinished hook of a release has created last. An older one may be
 * one that it replaces, and may print a secret that the stack no longer has.
 * @throws ManifestError, and whatever `get` does
 */
export async function latestPods(api: KubernetesApi, named: Named): Promise<Pod[]> {
  const newest = await newestRevision(api, named);
  return newest === undefined ? [] : latestPodsOf(api, newest);
}

export async function latestPodsOf(api: KubernetesApi, revision: StoredRelease): Promise<Pod[]> {
  const workloads = await podsByWorkload(api, revision);
  // The API's timestamps sort as text.
  const created = ({ metadata }: Pod) => metadata.creationTimestamp ?? "";
  return workloads.flatMap(({ pods }) =>
    pods
      .filter(({ metadata }) => !metadata.deletionTimestamp)
      .sort((left, right) => (created(left) < created(right) ? -1 : 1))
      .slice(-1)
      .filter(({ status }) => status?.phase !== "Succeeded"),
  );
}

export async function findingsAmong(
  api: KubernetesApi,
  namespace: string,
  pods: readonly Pod[],
): Promise<Finding[]> {
  if (pods.every((pod) => findingsOf(pod, []).length === 0)) return [];
  const events = await api.list<PodEvent>(`/api/v1/namespaces/${namespace}/events`);
  return pods.flatMap((pod) => findingsOf(pod, events));
}

/** Adds the logs and what the nodes know. What has failed comes first. */
export function diagnose(
  { api, hosts }: Sources,
  examined: Examined,
  findings: readonly Finding[],
): Promise<Diagnosis[]> {
  const { secrets } = examined;
  // The replicas of a workload mostly fail alike.
  const keyOf = ({ pod: { metadata }, cause }: Finding) =>
    `${metadata.ownerReferences?.[0]?.uid ?? metadata.name} ${cause}`;
  const listed = [...new Map(findings.map((finding) => [keyOf(finding), finding])).values()]
    .toSorted((left, right) => Number(hasFailed(right)) - Number(hasFailed(left)))
    .slice(0, maxListedPods);
  return Promise.all(
    listed.map(async (found) => {
      const container = found.container?.name;
      const [log, listeners] = await Promise.all([
        container === undefined ? [] : logOf(api, found.pod, container, secrets),
        hosts ? listenersOf(hosts.reader, hosts.nodes, found) : [],
      ]);
      const { pod, condition, cause, remedy } = withListeners(found, listeners);
      return {
        pod: pod.metadata.name,
        container,
        condition,
        cause: quotableLines(cause, secrets).join(" "),
        log,
        advice: remedy && adviceOf(remedy, examined, container),
      };
    }),
  );
}

/** For those of these pods that are not ready. */
export async function diagnosePods(
  sources: Sources,
  examined: Examined,
  pods: readonly Pod[],
): Promise<Diagnosis[]> {
  return diagnose(sources, examined, await findingsAmong(sources.api, examined.namespace, pods));
}

export const hasFailed = ({ condition }: { readonly condition: Condition }) =>
  condition === "crashed" || condition === "stuck";

function adviceOf({ action, fields }: Remedy, examined: Examined, container?: string): string {
  const { release, isChart } = examined;
  if (isChart) return `${action}: see \`values\` of ${release}.`;
  const names = fields.map((field) => `\`${field}\``);
  const choice = [names.slice(0, -1).join(", "), names.at(-1)].filter(Boolean).join(" or ");
  const owner = container === undefined || container === release ? "" : `/${container}`;
  return `${action}: see ${choice} of ${release}${owner}.`;
}

/** For a status line. */
export const summaryOf = ({ cause, log }: Diagnosis) => [cause, ...log.slice(-1)].join(": ");

/** What follows the cause. */
const detailsOf = ({ container = "", log, advice }: Diagnosis): string[] => [
  ...renderLog(container, log),
  ...(advice === undefined ? [] : [advice]),
];

/** @param heading "book is not ready" */
export function renderDiagnoses(heading: string, diagnoses: readonly Diagnosis[]): string[] {
  const causes = diagnoses.map(({ cause }) => cause).join("; ");
  return [causes === "" ? heading : `${heading}: ${causes}`, ...diagnoses.flatMap(detailsOf)];
}
