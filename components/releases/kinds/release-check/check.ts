import { inheritedHolder } from "#components/data/lifecycle/lease";
import type { Named } from "#components/data/lifecycle/steps";
import { SilentApiError } from "#components/kubernetes/live/api/api";
import { withApi } from "#components/kubernetes/live/api/https";
import type { Session } from "#provider/kind";
import { poll } from "#provider/poll";
import { listRevisions } from "#components/kubernetes/live/api/helm-records";
import { containersOf, type Pod } from "#components/kubernetes/live/pods/pod";
import { latestPods } from "../../diagnosis/diagnose";
import { lastLogLines } from "../../diagnosis/logs";
import { startUndeclared } from "../../install/undeclared-replicas";
import { restartMarked } from "../../live/chart/restart";
import { finishUpgrade } from "../../upgrade/finish";
import { rollbackAdvice, upCommand, type UpgradePlan } from "../../upgrade/inputs";
import { readRecord } from "../../upgrade/record";
import { failingWebApps, type NewPods } from "../../readiness/web-apps";
import { repeatsDeployed } from "#components/migrations/release-check";
import { newestRevision } from "../../live/record";
import { awaitReady, NotReadyError } from "../../readiness/await-ready";
import { hasPassed, markPassed } from "./passed";
import type { ReleaseCheckInputs } from "./resource";
import { awaitedObjects } from "../../readiness/rollout";

const apiSeconds = 60;

/**
 * Everything after Helm.
 * @param isFirst whether no check has waited for this release before
 * @throws Error if it does not work
 */
export async function checkRelease(
  session: Session,
  inputs: ReleaseCheckInputs,
  isFirst: boolean,
): Promise<void> {
  const { kubeconfig } = inputs;
  const [record, [newest]] = await readRecords(session, inputs);
  if (record === undefined && newest !== undefined && hasPassed(newest)) return;
  if (record === undefined)
    await checkEdit(session, inputs, await awaitEdited(session, inputs, isFirst));
  else await finishUpgrade(session, inputs, undefined, () => awaitUpgraded(session, inputs));
  // Last, since the state keeps the former inputs of a failed check, and so would not tell that an
  // undone edit needs one.
  if (newest !== undefined) await withApi(kubeconfig, (api) => markPassed(api, newest));
}

/** Waits for the API, since this run may have just repaired the way to it. */
async function readRecords(session: Session, inputs: ReleaseCheckInputs) {
  const { release, namespace, kubeconfig } = inputs;
  const read = () =>
    withApi(kubeconfig, (api) =>
      Promise.all([readRecord(api, inputs), listRevisions(api, namespace, release)]),
    );
  const attempt = () =>
    read().catch((error: unknown) => {
      if (error instanceof SilentApiError) return undefined;
      throw error;
    });
  return (await poll(session, apiSeconds, attempt, 2)) ?? read();
}

/** Starts what Helm has left stopped. This run must have the release's Lease. */
async function startChart(inputs: ReleaseCheckInputs): Promise<void> {
  if (!inputs.isChart) return;
  await withApi(inputs.kubeconfig, async (api) => {
    const newest = await newestRevision(api, inputs);
    if (newest !== undefined) await startUndeclared(api, newest);
  });
}

async function awaitEdited(
  session: Session,
  inputs: ReleaseCheckInputs,
  isFirst: boolean,
): Promise<NewPods> {
  const { release, kubeconfig, isChart, isTakenOver } = inputs;
  // A move has stopped it, and runs Pulumi itself.
  if (inheritedHolder(release) !== undefined) await startChart(inputs);
  const hasBeenReady = isChart
    ? isTakenOver
    : isFirst && (await withApi(kubeconfig, (api) => repeatsDeployed(api, inputs)));
  return awaitPods(session, inputs, hasBeenReady);
}

async function awaitUpgraded(session: Session, inputs: ReleaseCheckInputs): Promise<NewPods> {
  await startChart(inputs);
  return awaitPods(session, inputs, false).catch((error: unknown) => {
    if (!(error instanceof NotReadyError) || error.isWorking) throw error;
    throw new Error(`${error.message}\n${rollbackAdvice(inputs.release, inputs.upgrade)}`);
  });
}

/** @param hasBeenReady if so, only a restart is waited for */
async function awaitPods(
  session: Session,
  inputs: ReleaseCheckInputs,
  hasBeenReady: boolean,
): Promise<NewPods> {
  const { kubeconfig, isChart } = inputs;
  const newest = await withApi(kubeconfig, (api) => newestRevision(api, inputs));
  const objects = newest === undefined ? [] : awaitedObjects(newest);
  const isRestarted =
    isChart && (await withApi(kubeconfig, (api) => restartMarked(api, objects, inputs)));
  if (hasBeenReady && !isRestarted) return {};
  const { release, upgrade } = inputs;
  const slowAdvice =
    `Nothing was interrupted. If it only needs more time, \`${upCommand(release, upgrade)}\` waits ` +
    `again and restarts nothing, and \`timeout\` of ${release} makes a run wait longer.`;
  const awaited = { ...inputs, nodes: upgrade.nodes.map(({ access }) => access), slowAdvice };
  const pods = await awaitReady(session, (work) => withApi(kubeconfig, work), awaited, objects);
  return isChart ? {} : byService(pods);
}

/** Each container of a release from images has a Service of its name. */
const byService = (pods: readonly Pod[]): NewPods =>
  Object.fromEntries(
    pods.flatMap((pod) =>
      containersOf(pod).map(({ name }) => [
        name,
        { address: pod.status?.podIP, nodes: [pod.spec?.nodeName] },
      ]),
    ),
  );

interface Edited extends Named {
  readonly kubeconfig: string;
  readonly upgrade: UpgradePlan;
}

/** After Helm. @throws Error if a web app does not answer */
function checkEdit(
  session: Session,
  edited: Edited & { readonly secrets: readonly string[] },
  newPods: NewPods,
): Promise<void> {
  const { release, upgrade, secrets } = edited;
  return withApi(edited.kubeconfig, async (api) => {
    const problem = await failingWebApps(session, api, edited, [], newPods);
    if (problem === undefined) return;
    const logs = await lastLogLines(api, await latestPods(api, edited), secrets);
    throw new Error(
      [
        `${release} does not work after this edit: ${problem}.`,
        ...logs,
        `Correct or undo the edit of releases.${release}, and run \`${upCommand(release, upgrade)}\`. If it needs another release first, name that in its \`after\`. ` +
          "If that answer is intended, write `healthcheck: none`.",
      ].join("\n"),
    );
  });
}
