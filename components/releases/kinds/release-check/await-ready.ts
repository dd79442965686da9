import type { Session } from "#provider/kind";
import { poll } from "#provider/poll";
import { type KubernetesApi, SilentApiError } from "#components/kubernetes/live/api/api";
import type { Pod } from "#components/kubernetes/live/pods/pod";
import {
  diagnose,
  findingsAmong,
  hasFailed,
  renderDiagnoses,
  summaryOf,
} from "../../diagnosis/diagnose";
import type { Finding } from "../../diagnosis/findings";
import { pullTimeoutSeconds } from "../../install/slow-images";
import { withApi } from "../../live/with-api";
import { upCommand } from "../../upgrade/inputs";
import { getFrom, isHelmRunning } from "#components/kubernetes/live/api/helm-records";
import type { Released } from "../../live/manifest";
import { Readiness } from "./readiness";
import type { ReleaseCheckInputs } from "./resource";
import { advanceRollout, type Rollout } from "./rollout";

/** Most rollouts end within this time. Later, pods are read less often, and their logs this often. */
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

interface Observation {
  readonly rollout: Rollout;
  readonly findings: readonly Finding[];
}

/**
 * Waits for a rollout until it is ready, has certainly failed, or has had its time. The time counts from the last pull.
 * @param objects from `awaitedObjects`
 * @returns its pods @throws NotReadyError, SilentApiError
 */
export async function awaitReady(
  session: Session,
  inputs: ReleaseCheckInputs,
  objects: readonly Released[],
): Promise<readonly Pod[]> {
  const { release, kubeconfig, timeoutSeconds: seconds } = inputs;
  const readiness = new Readiness();
  const began = Date.now();
  let deadline = began + seconds * 1000;
  let nextReport = began + reportSeconds * 1000;

  const look = async (api: KubernetesApi) => {
    const rollout = await advanceRollout(api, objects);
    const findings = await findingsAmong(getFrom(api), inputs.namespace, rollout.pods);
    const now = Date.now();
    const isOtherStarting =
      [...starting].some((other) => other !== release) ||
      (findings.some(hasFailed) && (await isHelmRunning(getFrom(api))));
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
  const attempt = () => withApi(kubeconfig, look).catch(unlessSilent);
  try {
    // The outer one keeps the connection open. An inner one is of no use after its first timeout.
    return (await withApi(
      kubeconfig,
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
  inputs: ReleaseCheckInputs,
  findings: readonly Finding[],
) {
  const hosts = { reader, nodes: inputs.upgrade.nodes.map(({ access }) => access) };
  const sources = { get: getFrom(api), text: (path: string) => api.text(path), hosts };
  return diagnose(sources, inputs, findings);
}

/** @param seconds the timeout, if that has ended the wait */
async function failure(
  session: Session,
  api: KubernetesApi,
  inputs: ReleaseCheckInputs,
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
  const advice =
    `Nothing was interrupted. If it only needs more time, \`${upCommand(release, inputs.upgrade)}\` waits again and restarts nothing, ` +
    `and \`timeout\` of ${release} makes a run wait longer.`;
  return new NotReadyError(
    [...lines, advice],
    diagnoses.every((diagnosis) => diagnosis.advice === undefined),
  );
}
