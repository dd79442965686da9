import type { Session } from "#provider/kind";
import { inheritedHolder } from "../../data/lifecycle/lease";
import type { Named } from "../../data/lifecycle/steps";
import { SshApi } from "../../kubernetes/live/api/ssh";
import { latestPods } from "../diagnosis/diagnose";
import { lastLogLines } from "../diagnosis/logs";
import { describeVersions, type Versions } from "./versions";
import { refuseUnfinishedRollback, upgradeOperation } from "./begin";
import { rollbackAdvice, type UpgradePlan } from "./inputs";
import { progressOf, readRecord, removeRecord, type UpgradeRecord } from "./record";
import { failingWebApps, type NewPods } from "../readiness/web-apps";

interface Checked extends Named {
  readonly versions: Versions;
  readonly upgrade: UpgradePlan;
  /** @default false */
  readonly isChart?: boolean;
  /** They are masked in logs. */
  readonly secrets: readonly string[];
}

/**
 * After Helm: checks that the new version works, removes the upgrade's record, and frees the Lease.
 * @param awaitPods waits for what Helm has not waited for
 * @throws Error if it does not work
 */
export async function finishUpgrade(
  session: Session,
  inputs: Checked,
  inherited = inheritedHolder(inputs.release),
  awaitPods = () => Promise.resolve<NewPods>({}),
): Promise<void> {
  const cluster = await SshApi.through(session, inputs.upgrade.members);
  if ((await readRecord(cluster, inputs)) === undefined) return;
  const operation = await upgradeOperation(cluster, inputs, inherited);
  await operation.complete(async () => {
    const progress = await progressOf(cluster, inputs);
    refuseUnfinishedRollback(progress, inputs);
    const { record } = progress;
    // A rollback removes its record when it has done the rest.
    if (record === undefined || (operation.isInherited && record.restored !== undefined))
      return void (await awaitPods());
    // Helm sets only what the chart declares. Its CronJobs resume last, since that step waits for
    // pods without naming a crash.
    const start = () => operation.step("start", { reasons: ["upgrade", "command"] });
    if (!inputs.isChart) await start();
    const newPods = await awaitPods();
    if (inputs.isChart) await start();
    const problem = await failingWebApps(
      cluster.session,
      cluster,
      inputs,
      record.answered,
      newPods,
    );
    if (problem !== undefined) throw await failure(cluster, record, inputs, problem);
    await removeRecord(cluster, inputs);
  });
}

async function failure(
  cluster: SshApi,
  record: UpgradeRecord,
  inputs: Checked,
  problem: string,
): Promise<Error> {
  const { release, versions, upgrade } = inputs;
  const pods = await latestPods(cluster, inputs);
  const changes = describeVersions(record.from, versions);
  const which = changes.length === 0 ? "" : ` (${changes.join(", ")})`;
  return new Error(
    [
      `the upgrade of ${release}${which} has failed: ${problem}.`,
      ...(await lastLogLines(cluster, pods, inputs.secrets)),
      `If it only needs more time, run \`npx croft up\` again. ${rollbackAdvice(release, upgrade)}`,
    ].join("\n"),
  );
}
