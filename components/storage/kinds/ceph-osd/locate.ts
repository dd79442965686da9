import { ceph, type CephCommand } from "../../live/commands";
import { type DiskFacts, failure, inspectDisk } from "../../live/disk";
import { drainRefusal, factsForDrain } from "../../live/drain";
import type { ClusterFacts, OsdFacts } from "../../live/facts";
import type { Members } from "../../live/read-cluster";
import { isReplaced } from "../../live/replacement";
import type { Reader, Session } from "#provider/kind";
import { untilCopied } from "../../live/space";
import type { CephOsdInputs } from "./resource";

/**
 * What is on the disk. One that has failed or is gone still counts as the OSD that an earlier read
 * found on it.
 * @throws Error if the probe fails
 */
export async function readDisk(reader: Reader, inputs: CephOsdInputs): Promise<DiskFacts> {
  const { access, disk, uuid } = inputs;
  const found = await inspectDisk(reader, access, disk);
  return failure(found, disk) !== undefined && uuid ? { ...found, osd: uuid } : found;
}

/**
 * The OSD that is on the disk. One that has stayed in a replaced machine is left to
 * `croft host replace`, which purges it.
 */
export function osdOf(facts: ClusterFacts, disk: DiskFacts): OsdFacts | undefined {
  const osd = disk.osd === undefined ? undefined : facts.osds.find(({ uuid }) => uuid === disk.osd);
  return osd && isReplaced(osd) && disk.holds !== "bluestore" ? undefined : osd;
}

/**
 * Why a disk with the label of a removed OSD cannot be one again: its number and data are gone.
 * Undefined if it may.
 */
export function removedRefusal(
  facts: ClusterFacts | undefined,
  disk: DiskFacts,
  path: string,
): string | undefined {
  if (disk.osd === undefined || (facts !== undefined && osdOf(facts, disk) !== undefined))
    return undefined;
  return (
    `${path} holds an OSD that was removed from this cluster; ` +
    `to discard its data, run: wipefs --all ${disk.real}`
  );
}

/**
 * Drains an OSD and removes it from the cluster.
 * @param zap whether to empty its disk as well
 * @throws Error if its data has nowhere to go, or is not moved within four hours
 */
export async function leave(
  session: Session,
  members: Members,
  id: number,
  zap: boolean,
): Promise<void> {
  const facts = await factsForDrain(session, members, (osd) => osd.id === id);
  const osd = facts.osds.find((osd) => osd.id === id);
  if (osd === undefined) return;
  const refusal = drainRefusal(facts, [osd]);
  if (refusal !== undefined) throw new Error(refusal);
  session.progress(`draining osd.${id}`);
  const ids = [String(id)];
  // One that is down looks drained to the orchestrator, which then waits until somebody has marked
  // it out.
  const out: CephCommand = { to: "mon", command: { prefix: "osd out", ids } };
  await ceph(session, members, [
    ...(osd.up ? [] : [out]),
    // The orchestrator drains it, waits until it is safe to destroy, and only then stops and purges
    // it.
    { to: "mgr", command: { prefix: "orch osd rm", osd_id: ids, zap } },
  ]);
  await untilCopied(session, members, 4 * 3600, ({ osds, health }) =>
    osds.some((osd) => osd.id === id)
      ? `draining osd.${id}: ${Object.values(health.checks)[0] ?? "almost done"}`
      : undefined,
  );
}
