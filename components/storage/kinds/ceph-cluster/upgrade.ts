import { ceph, until } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import type { Session } from "../../../../provider/kind";
import type { CephClusterInputs } from "./resource";

/**
 * Enough to upgrade a small site's daemons one by one. After a timeout the upgrade continues, and the next run tracks it.
 */
const upgradeTimeoutSeconds = 4 * 3600;

/** Negative if the first version is older. @param a "18.2.7" */
function compared(a: string, b: string): number {
  const [one, other] = [a, b].map((version) => version.split(".").map(Number));
  const differing = one!.findIndex((number, i) => number !== other![i]);
  return differing < 0 ? 0 : one![differing]! - other![differing]!;
}

const major = (version: string) => Number(version.split(".")[0]);

/**
 * Why the running daemons cannot be upgraded to the declared version, one sentence each. These are cephadm's own preflight
 * checks.
 * @param running versions of the daemons; several while an upgrade is under way
 * @param managers active and standby; undefined if the cluster does not answer, or is being upgraded
 * @see `CephadmUpgrade.upgrade_start` and `_check_target_version` in Ceph's mgr/cephadm/upgrade.py
 */
export function upgradeRefusals(
  { version, members }: Pick<CephClusterInputs, "version" | "members">,
  running: readonly string[],
  managers?: readonly string[],
): string[] {
  const sorted = [...running].sort(compared);
  const [oldest = version] = sorted;
  const newest = sorted.at(-1) ?? version;
  const offline = members.filter((access) => access.offline === true).map(({ host }) => host);
  if (oldest === version && newest === version) return [];
  if (compared(newest, version) > 0)
    return [
      `the daemons run Ceph ${newest}, which cannot go back to ${version}; write ${newest} as storage.version`,
    ];
  return [
    ...(major(version) - major(oldest) > 2
      ? [
          `Ceph ${oldest} can be upgraded by two major versions at once, and not to ${version}; ` +
            `declare a ${major(oldest) + 2}.2 release first`,
        ]
      : []),
    ...(managers !== undefined && managers.length < 2
      ? [
          "Ceph upgrades itself only with a standby manager, which needs a second host with the role storage; " +
            `only the manager of ${managers[0]?.split(".")[0] ?? "no host"} runs`,
        ]
      : []),
    ...(offline.length > 0
      ? [
          `Ceph upgrades itself only while all its hosts are on, and ${offline.join(", ")} is offline; ` +
            "switch it on, or remove it from the inventory",
        ]
      : []),
  ];
}

/** Describes an upgrade's progress; undefined if none is under way. @throws Error if Ceph has paused it after a failure */
export function progressOf(
  { upgrade, versions }: Pick<ClusterFacts, "upgrade" | "versions">,
  version: string,
): string | undefined {
  if (upgrade === undefined) return undefined;
  if (upgrade.error !== "") throw new Error(`Ceph has paused its upgrade: ${upgrade.error}`);
  const all = Object.values(versions).reduce((sum, count) => sum + count, 0);
  return `upgrading to ${version}: ${versions[version] ?? 0} of ${all} daemons`;
}

/**
 * Has cephadm upgrade all daemons in its own order, each only when it is safe to stop. The command does nothing if the
 * upgrade is already under way, and resumes a paused one.
 */
export async function upgrade(
  session: Session,
  { members, image, version }: CephClusterInputs,
): Promise<void> {
  const command = { prefix: "orch upgrade start", image };
  await ceph(session, members, [{ to: "mgr", command, retrySeconds: 60, timeoutSeconds: 120 }]);
  // A pause ends the wait and is thrown afterwards, because `until` treats any error as a restarting daemon and retries.
  const { facts } = await until(session, members, upgradeTimeoutSeconds, (now) =>
    now.upgrade?.error ? undefined : progressOf(now, version),
  );
  progressOf(facts, version);
  await until(session, members, 120, ({ versions }) => {
    const left = Object.keys(versions).filter((one) => one !== version);
    return left.length === 0
      ? undefined
      : `the upgrade has ended, but daemons still run ${left.join(", ")}`;
  });
}
