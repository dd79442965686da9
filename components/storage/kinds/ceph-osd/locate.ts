import { type DiskFacts, failure, inspectDisk } from "../../live/disk";
import type { ClusterFacts, OsdFacts } from "../../live/facts";
import { isReplaced } from "../../live/replacement";
import type { Reader } from "#provider/kind";
import type { CephOsdInputs } from "./resource";

/**
 * What is on the disk. One that has failed or is gone still counts as the OSD that an earlier read found on it.
 * @throws Error if the probe fails
 */
export async function readDisk(reader: Reader, inputs: CephOsdInputs): Promise<DiskFacts> {
  const { access, disk, uuid } = inputs;
  const found = await inspectDisk(reader, access, disk);
  return failure(found, disk) !== undefined && uuid ? { ...found, osd: uuid } : found;
}

/** The OSD that is on the disk. One that has stayed in a replaced machine is left to `croft host replace`, which purges it. */
export function osdOf(facts: ClusterFacts, disk: DiskFacts): OsdFacts | undefined {
  const osd = disk.osd === undefined ? undefined : facts.osds.find(({ uuid }) => uuid === disk.osd);
  return osd && isReplaced(osd) && disk.holds !== "bluestore" ? undefined : osd;
}

/** Why a disk with the label of a removed OSD cannot be one again: its number and data are gone. Undefined if it may. */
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
