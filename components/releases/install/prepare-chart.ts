import type { Session } from "#provider/kind";
import type { KubernetesApi } from "../../kubernetes/live/api/api";
import { helmBinary } from "../charts/helm";
import { isPreUpgradeHook } from "../charts/objects";
import { newestRevision } from "../live/record";
import { compareNext } from "../live/chart/next-revision";
import { deleteWorkload, startFormerPods } from "../live/chart/recreate";
import type { DeclaredChart } from "../live/chart/render";
import { markForRestart } from "../live/chart/restart";

/** What the next revision of a chart needs, and Helm does not do. It comes between the backup and Helm. */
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
