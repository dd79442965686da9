import { compare, major } from "semver";
import { ceph, until } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import type { Session } from "#provider/kind";
import type { CephClusterInputs } from "./resource";

/**
 * Enough to upgrade a small site's daemons one by one. After a timeout the upgrade continues, and
 * the next run tracks it.
 */
const upgradeTimeoutSeconds = 4 * 3600;

/**
 * Why the running daemons cannot be upgraded to the declared version, one sentence each. Most are
 * cephadm's own preflight checks.
 * @param running versions of the daemons; several while an upgrade is under way
 * @param managers active and standby; undefined if the cluster does not answer, or is being
 * upgraded
 * @param hosts those that the orchestrator has; none in the same cases
 * @see `CephadmUpgrade.upgrade_start` and `_check_target_version` in Ceph's mgr/cephadm/upgrade.py
 */
export function upgradeRefusals(
  { version, members }: Pick<CephClusterInputs, "version" | "members">,
  running: readonly string[],
  managers?: readonly string[],
  hosts: readonly string[] = [],
): string[] {
  const sorted = [...running].sort(compare);
  const [oldest = version] = sorted;
  const newest = sorted.at(-1) ?? version;
  const offline = members.filter((access) => access.offline === true).map(({ host }) => host);
  // A host leaves after the upgrade and gets no new image, so cephadm would pull whatever the
  // registry has under the tag.
  const leaving = hosts.filter((name) => !members.some(({ host }) => host === name));
  if (oldest === version && newest === version) return [];
  if (compare(newest, version) > 0)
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
    ...(leaving.length > 0
      ? [
          `Ceph cannot be upgraded in the same run in which ${leaving.join(", ")} leaves it; ` +
            `keep ${newest} as storage.version for this run, and write ${version} afterwards`,
        ]
      : []),
  ];
}

/**
 * Whether all daemons run this version and no upgrade is under way. An upgrade still has steps left
 * after its last daemon.
 */
export function isUpgraded(
  { upgrade, versions }: Pick<ClusterFacts, "upgrade" | "versions">,
  version: string,
): boolean {
  return upgrade === undefined && Object.keys(versions).every((running) => running === version);
}

/**
 * Describes an upgrade's progress; undefined if none is under way.
 * @throws Error if Ceph has paused it after a failure
 */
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
 * Has cephadm upgrade all daemons in its own order, each only when it is safe to stop. The command
 * does nothing if the upgrade is already under way, and resumes a paused one.
 * @returns the cluster after the upgrade
 */
export async function upgrade(
  session: Session,
  { members, image, version }: CephClusterInputs,
): Promise<ClusterFacts> {
  const command = { prefix: "orch upgrade start", image };
  await ceph(session, members, [{ to: "mgr", command, retrySeconds: 60, timeoutSeconds: 120 }]);
  // A pause ends the wait and is thrown afterwards, because `until` treats any error as a
  // restarting daemon and retries.
  const { facts } = await until(session, members, upgradeTimeoutSeconds, (now) =>
    now.upgrade?.error ? undefined : progressOf(now, version),
  );
  progressOf(facts, version);
  const ended = await until(session, members, 120, ({ versions }) => {
    const left = Object.keys(versions).filter((running) => running !== version);
    return left.length === 0
      ? undefined
      : `the upgrade has ended, but daemons still run ${left.join(", ")}`;
  });
  return ended.facts;
}
