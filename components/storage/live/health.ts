import type { ClusterFacts } from "./facts";

/** Health checks that mean that some data has fewer copies than it should, or cannot be reached. */
const fewerCopies = ["OSD_DOWN", "OSD_HOST_DOWN", "PG_AVAILABILITY", "PG_DEGRADED", "MON_DOWN"];

const isAboutOldKeys = (code: string) => code.startsWith("AUTH_INSECURE_");

/**
 * Ceph calls a daemon's key of the old type an error. That daemon works, and waiting does not
 * change its key.
 */
export const isError = ({ health, errors }: ClusterFacts): boolean =>
  health.status === "HEALTH_ERR" && !(errors.length > 0 && errors.every(isAboutOldKeys));

/**
 * The messages of Ceph's health checks, sorted. Muted checks are left out, and so are mere warnings
 * about the old key type, which is the only one that the hosts' own clients support.
 */
export function warningsOf({ health, errors, muted }: ClusterFacts): string[] {
  if (health.status === "HEALTH_OK") return [];
  return Object.entries(health.checks)
    .filter(([code]) => !muted.includes(code) && (!isAboutOldKeys(code) || errors.includes(code)))
    .map(([, text]) => text)
    .sort();
}

/** Why clients cannot use the cluster; empty if they can. A warning is no reason. */
export function outagesOf(facts: ClusterFacts): string[] {
  const { inactive, filesystems } = facts;
  const unserved = filesystems.filter(({ active }) => !active).map(({ name }) => name);
  return [
    ...(isError(facts) ? [`HEALTH_ERR: ${warningsOf(facts).join("; ")}`] : []),
    ...(inactive > 0 ? [`${inactive} placement groups are not active`] : []),
    ...(unserved.length > 0 ? [`no metadata server serves ${unserved.join(", ")}`] : []),
  ];
}

/**
 * Why the cluster cannot spare a host or an OSD now; empty if it can. Muting a check does not bring
 * a copy back.
 */
export function lostRedundancyOf({ health }: ClusterFacts): string[] {
  return Object.entries(health.checks)
    .filter(([code]) => fewerCopies.includes(code))
    .map(([, text]) => text);
}

/**
 * The progress text of a step that waits for these reasons to pass; undefined if there are none.
 */
export const waitingFor = (reasons: readonly string[]): string | undefined =>
  reasons.length === 0 ? undefined : `waiting for Ceph: ${reasons.join("; ")}`;
