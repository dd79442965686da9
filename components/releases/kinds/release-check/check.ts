import type { Session } from "../../../../provider/kind";
import type { KubernetesApi } from "../../../kubernetes/live/api/api";
import { getFrom, listRevisions } from "../../../kubernetes/live/api/helm-records";
import { containersOf, type Pod } from "../../../kubernetes/live/pods/pod";
import { readRestarts, removeMark, restartMarked } from "../../live/chart/restart";
import { withApi } from "../../live/with-api";
import { checkEdit } from "../../upgrade/edits";
import { finishUpgrade } from "../../upgrade/finish";
import { rollbackAdvice } from "../../upgrade/inputs";
import { readRecord } from "../../upgrade/record";
import type { NewPods } from "../../upgrade/web-apps";
import { repeatsDeployed } from "../../../migrations/release-check";
import { awaitReady, NotReadyError } from "./await-ready";
import { hasPassed, markPassed } from "./passed";
import type { ReleaseCheckInputs } from "./resource";
import { readRollout } from "./rollout";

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
  const { release, namespace, kubeconfig } = inputs;
  const [record, [newest]] = await withApi(kubeconfig, (api) =>
    Promise.all([
      readRecord(getFrom(api), inputs),
      listRevisions(getFrom(api), namespace, release),
    ]),
  );
  if (record === undefined && newest !== undefined && hasPassed(newest)) return;
  if (record === undefined)
    await checkEdit(session, inputs, await awaitPods(session, inputs, isFirst));
  else await finishUpgrade(session, inputs, undefined, () => awaitUpgraded(session, inputs));
  // Last, since the state keeps the former inputs of a failed check, and so would not tell that an undone edit needs one.
  if (newest !== undefined) await withApi(kubeconfig, (api) => markPassed(api, newest));
}

async function awaitPods(
  session: Session,
  inputs: ReleaseCheckInputs,
  isFirst: boolean,
): Promise<NewPods> {
  const { kubeconfig, timeoutSeconds } = inputs;
  if (timeoutSeconds === false) return restartChart(session, inputs).then(() => ({}));
  if (isFirst && (await withApi(kubeconfig, (api) => repeatsDeployed(api, inputs)))) return {};
  const read = (api: KubernetesApi) => readRollout(getFrom(api), inputs);
  return byService(await awaitReady(session, inputs, timeoutSeconds, read));
}

async function restartChart(session: Session, inputs: ReleaseCheckInputs): Promise<void> {
  const { kubeconfig, namespace, restartSeconds } = inputs;
  if (!restartSeconds) return;
  const marked = await withApi(kubeconfig, (api) => restartMarked(api, inputs));
  if (marked.length === 0) return;
  await awaitReady(session, inputs, restartSeconds, (api) => readRestarts(api, marked, namespace));
  await withApi(kubeconfig, (api) =>
    Promise.all(marked.map((workload) => removeMark(api, workload))),
  );
}

function awaitUpgraded(session: Session, inputs: ReleaseCheckInputs): Promise<NewPods> {
  return awaitPods(session, inputs, false).catch((error: unknown) => {
    if (!(error instanceof NotReadyError) || error.isWorking) throw error;
    throw new Error(`${error.message}\n${rollbackAdvice(inputs.release, inputs.upgrade)}`);
  });
}

/** Each container has a Service of its name. */
const byService = (pods: readonly Pod[]): NewPods =>
  Object.fromEntries(
    pods.flatMap((pod) =>
      containersOf(pod).map(({ name }) => [
        name,
        { address: pod.status?.podIP, nodes: [pod.spec?.nodeName] },
      ]),
    ),
  );
