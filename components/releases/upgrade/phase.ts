import type { StoredRelease } from "../../kubernetes/live/api/helm-records";
import { halfRestored, type Progress, versionsIn } from "./record";
import { sameVersions, type Versions } from "./versions";

/**
 * An upgrade goes from `settled` through these, and back to `settled` once its check has passed:
 * - `prepared`: it is recorded, and may be backed up. Only the old version has touched the data.
 * - `converted`: PostgreSQL's data are copied for the new version, and the release waits for Helm.
 * - `attempted`: Helm has begun and changed no workload, but a hook may have run.
 * - `started`: a workload has changed, so the data are the new version's.
 *
 * A rollback can begin in any of them:
 * - `restoring`: the release is stopped, and has half of a backup.
 * - `restored`: it is stopped, and has all of it.
 * - `reverting`: Helm has changed some workloads back, and others are still stopped.
 * - `resumed`: it runs again.
 */
export type PhaseName =
  | "settled"
  | "prepared"
  | "converted"
  | "attempted"
  | "started"
  | "restoring"
  | "restored"
  | "reverting"
  | "resumed";

export interface Phase {
  readonly name: PhaseName;
  /** The versions that the data belong to. */
  readonly versions: Versions;
}

/**
 * @param newest Helm's revision, whatever its status; undefined if there is none, or `attempted` is
 * of no interest
 */
export function phaseOf(progress: Progress, newest: StoredRelease | undefined): Phase {
  const { record, isHeld, hasStarted, staysStopped } = progress;
  const ofHelm = newest ? versionsIn(newest) : (record?.from ?? {});
  const phase = (name: PhaseName, versions = ofHelm) => ({ name, versions });
  if (record === undefined) return phase("settled");
  if (record.restored !== undefined) {
    if (!isHeld) return phase("resumed");
    if (record.restored === halfRestored) return phase("restoring", record.from);
    return hasStarted ? phase("reverting") : phase("restored", record.from);
  }
  // An upgrade need not change the image of a workload's main container.
  const versions = hasStarted || newest?.info.status === "deployed" ? ofHelm : record.from;
  if (record.converted !== undefined && staysStopped) return phase("converted", versions);
  if (hasStarted) return phase("started");
  return phase(
    record.attempted || !sameVersions(ofHelm, record.from) ? "attempted" : "prepared",
    versions,
  );
}

export const isUpgrading = ({ name }: Phase) =>
  ["prepared", "converted", "attempted", "started"].includes(name);
