import { isNode, type Site } from "#inventory/site";
import { accessOf, type HostAccess } from "#provider/access";
import type { Session } from "#provider/kind";
import { poll } from "#provider/poll";
import { type KubernetesApi, SilentApiError } from "../../kubernetes/live/api/api";
import type { SshApi } from "../../kubernetes/live/api/ssh";
import type { Pod } from "../../kubernetes/live/pods/pod";
import {
  diagnose,
  type Examined,
  findingsAmong,
  hasFailed,
  latestPods,
  renderDiagnoses,
  summaryOf,
} from "../diagnosis/diagnose";
import type { Finding } from "../diagnosis/findings";
import { liveSecretsOf } from "../diagnosis/live-secrets";
import { helmSecondsOf, pullTimeoutSeconds } from "../install/slow-images";
import { newestRevision } from "../live/record";
import type { Release } from "../schema";
import { isHelmRunning } from "../../kubernetes/live/api/helm-records";
import type { Released } from "../live/manifest";
import { Readiness } from "./readiness";
import { advanceRollout, awaitedObjects, type Rollout } from "./rollout";

/**
 * Most rollouts end within this time. Later, pods are read less often, and their logs this often.
 */
const reportSeconds = 5;

/** The releases that this run is waiting for, and that have a container which is starting. */
const starting = new Set<string>();

/** A release is not ready. */
export class NotReadyError extends Error {
  /** @param isWorking whether nothing is known to be wrong */
  constructor(
    lines: readonly string[],
    readonly isWorking: boolean,
  ) {
    super(lines.join("\n"));
  }
}

/** What a wait needs to know about a release. */
export interface AwaitedRelease extends Examined {
  readonly timeoutSeconds: number;
  /** They are asked where a container listens. */
  readonly nodes: readonly HostAccess[];
  /** A sentence for a release that may only need more time. */
  readonly slowAdvice: string;
}

/** Does some work with the API. */
export type WithApi = <T>(work: (api: KubernetesApi) => Promise<T>) => Promise<T>;

interface Observation {
  readonly rollout: Rollout;
  readonly findings: readonly Finding[];
}

/**
 * Waits for a rollout until it is ready, has certainly failed, or has had its time. The time counts
 * from the last pull.
 * @param objects from `awaitedObjects`
 * @returns its pods @throws NotReadyError, SilentApiError
 */
export async function awaitReady(
  session: Session,
  withApi: WithApi,
  inputs: AwaitedRelease,
  objects: readonly Released[],
): Promise<readonly Pod[]> {
  const { release, timeoutSeconds: seconds } = inputs;
  const readiness = new Readiness();
  const began = Date.now();
  let deadline = began + seconds * 1000;
  let nextReport = began + reportSeconds * 1000;

  const look = async (api: KubernetesApi) => {
    const rollout = await advanceRollout(api, objects);
    const findings = await findingsAmong(api, inputs.namespace, rollout.pods);
    const now = Date.now();
    const isOtherStarting =
      [...starting].some((other) => other !== release) ||
      (findings.some(hasFailed) && (await isHelmRunning(api)));
    const { outcome, isStarting } = readiness.assess(rollout, findings, isOtherStarting, now);
    if (outcome === "ready") return rollout.pods;
    starting[isStarting ? "add" : "delete"](release);
    if (findings.some(({ condition }) => condition === "pulling"))
      deadline = Math.max(
        deadline,
        Math.min(now + seconds * 1000, began + pullTimeoutSeconds * 1000),
      );
    if (outcome === "failed" || now > deadline)
      throw await failure(
        session,
        api,
        inputs,
        { rollout, findings },
        outcome === "failed" ? undefined : seconds,
      );
    if (now >= nextReport) {
      nextReport = now + reportSeconds * 1000;
      const diagnoses = await diagnosesOf(session, api, inputs, findings);
      session.progress([...diagnoses.map(summaryOf), ...rollout.missing].join("; "));
    }
    return undefined;
  };
  const unlessSilent = (error: unknown) => {
    if (!(error instanceof SilentApiError) || Date.now() > deadline) throw error;
    session.progress(`waiting for the API: ${error.message}`);
    return undefined;
  };
  const attempt = () => withApi(look).catch(unlessSilent);
  try {
    // The outer one keeps the connection open. An inner one is of no use after its first timeout.
    return (await withApi(
      async () =>
        (await poll(session, reportSeconds, attempt, 0.25)) ?? poll(session, Infinity, attempt),
    ))!;
  } finally {
    starting.delete(release);
  }
}

function diagnosesOf(
  reader: Session,
  api: KubernetesApi,
  inputs: AwaitedRelease,
  findings: readonly Finding[],
) {
  const hosts = { reader, nodes: inputs.nodes };
  return diagnose({ api, hosts }, inputs, findings);
}

/** @param seconds the timeout, if that has ended the wait */
async function failure(
  session: Session,
  api: KubernetesApi,
  inputs: AwaitedRelease,
  { rollout, findings }: Observation,
  seconds: number | undefined,
): Promise<NotReadyError> {
  const { release } = inputs;
  if (seconds === undefined) {
    const diagnoses = await diagnosesOf(session, api, inputs, findings.filter(hasFailed));
    const lines = renderDiagnoses(`${release} does not start`, diagnoses);
    return new NotReadyError([...lines, ...rollout.failures], false);
  }
  const diagnoses = await diagnosesOf(session, api, inputs, findings);
  const heading = [`${release} is not ready after ${seconds} s`, ...rollout.missing].join(": ");
  const lines = renderDiagnoses(heading, diagnoses);
  if (diagnoses.some(hasFailed)) return new NotReadyError(lines, false);
  return new NotReadyError(
    [...lines, inputs.slowAdvice],
    diagnoses.every((diagnosis) => diagnosis.advice === undefined),
  );
}

/**
 * The same wait for a command, which reaches the API through a control plane.
 * @returns lines about why it is not ready, of which the first has the causes; none if it is
 */
export async function reasonsNotReady(
  api: SshApi,
  site: Site,
  release: Release,
  { objects, secrets, seconds = helmSecondsOf(release) }: CommandWait = {},
): Promise<string[]> {
  const named = { release: release.name, namespace: release.namespace };
  const newest = objects ? undefined : await newestRevision(api, named);
  const released = newest ? awaitedObjects(newest) : [];
  const workloads = released.filter(({ kind }) =>
    /^(Deployment|StatefulSet|DaemonSet)$/.test(kind),
  );
  const awaited = {
    ...named,
    isChart: release.programs === undefined,
    secrets: secrets ?? (await liveSecretsOf(api, site, release, await latestPods(api, named))),
    timeoutSeconds: seconds,
    nodes: site.hosts.filter((host) => isNode(host) && host.state === "present").map(accessOf),
    slowAdvice: `If it only needs more time, raise \`timeout\` of ${release.name}.`,
  };
  try {
    await awaitReady(api.session, (work) => work(api), awaited, objects ?? workloads);
    return [];
  } catch (error) {
    if (error instanceof NotReadyError) return error.message.split("\n");
    throw error;
  }
}

interface CommandWait {
  /** @default the workloads that keep running, as Helm has last released them */
  readonly objects?: readonly Released[];
  /** They are masked. @default those that the cluster has for the release */
  readonly secrets?: readonly string[];
  /** @default as for a run */
  readonly seconds?: number | undefined;
}
