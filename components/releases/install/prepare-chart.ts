import type { Session } from "#provider/kind";
import type { Named } from "../../data/lifecycle/steps";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import { isUnfinished, type StoredRelease } from "../../kubernetes/live/api/helm-records";
import { helmBinary } from "../charts/helm";
import { isPreUpgradeHook } from "../charts/objects";
import { findingsAmong } from "../diagnosis/diagnose";
import { newestRevision } from "../live/record";
import { compareNext } from "../live/chart/next-revision";
import { deleteWorkload, startFormerPods } from "../live/chart/recreate";
import type { DeclaredChart } from "../live/chart/render";
import { markForRestart } from "../live/chart/restart";
import { Readiness } from "../readiness/readiness";
import { advanceRollout, awaitedObjects, readRollout } from "../readiness/rollout";
import { startUndeclared } from "./undeclared-replicas";

/**
 * What the next revision of a chart needs, and Helm does not do. It comes between the backup and
 * Helm.
 */
export async function prepareChart(
  session: Pick<Session, "signal" | "progress">,
  api: KubernetesApi,
  declared: DeclaredChart,
  timeoutSeconds: number,
): Promise<void> {
  const newest = await newestRevision(api, declared);
  if (newest === undefined || helmBinary() === undefined) return;
  const { recreated, restarted, hooks } = await compareNext(api, newest, declared);
  for (const workload of restarted) await markForRestart(api, workload);
  for (const workload of recreated) {
    await deleteWorkload(session, api, workload);
    if (hooks.some(isPreUpgradeHook) && workload.object.kind !== "Job")
      await startFormerPods(session, api, workload, timeoutSeconds);
  }
}

/** Does for a chart that Helm is working on what a ReleaseCheck does afterwards. */
export class HelmAssistant {
  private readonly readiness = new Readiness();

  constructor(private readonly named: Named) {}

  /** @param isOtherStarting whether another release of this run is starting */
  async assist(api: KubernetesApi, isOtherStarting: boolean): Promise<void> {
    const newest = await newestRevision(api, this.named);
    if (newest === undefined || !isUnfinished(newest.info.status)) return;
    await startUndeclared(api, newest);
    await advanceRollout(api, awaitedObjects(newest));
    await this.endFailedHook(api, newest, isOtherStarting);
  }

  /**
   * A Job's retries outlast Helm's timeout. One that is past its deadline fails at once, and Helm
   * with it.
   */
  private async endFailedHook(api: KubernetesApi, newest: StoredRelease, isOtherStarting: boolean) {
    const manifest =
      newest.hooks?.find((hook) => hook.last_run?.phase === "Running")?.manifest ?? "";
    const job = awaitedObjects({ ...newest, manifest }).find(({ kind }) => kind === "Job");
    if (job === undefined) return;
    const { name, namespace = "" } = job.metadata;
    const rollout = await readRollout(api, [job]);
    const findings = await findingsAmong(api, namespace, rollout.pods);
    if (this.readiness.assess(rollout, findings, isOtherStarting, Date.now()).outcome !== "failed")
      return;
    await api.patch(`/apis/batch/v1/namespaces/${namespace}/jobs/${name}`, {
      spec: { activeDeadlineSeconds: 1 },
    });
  }
}
