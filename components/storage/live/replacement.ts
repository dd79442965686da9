/**
 * Ceph's side of `croft host replace`. The host stays in the orchestrator and in the monitor map:
 * `ceph orch host rm --offline` would purge its OSDs at once, and each change of the monitor map
 * restarts the others.
 * @see `remove_host` in Ceph's mgr/cephadm/module.py
 */
import type { Session } from "#provider/kind";
import { DAY_SECONDS } from "../../common/units";
import { answering, ceph, type CephCommand } from "./commands";
import type { ClusterFacts, OsdFacts } from "./facts";
import { purgeAfterRecovery } from "./purge";
import type { Members } from "./read-cluster";

/**
 * The label of a host whose new machine has yet to join, and the CRUSH root of the OSDs of its
 * former one.
 */
export const replacedMark = "replaced";

export const isReplaced = ({ location }: OsdFacts) => location.startsWith(`root=${replacedMark} `);

/**
 * The OSDs that leave with the former machines.
 * @param kept the UUIDs of those whose disks are in the new ones
 */
export const leavingOsds = (
  { osds }: Pick<ClusterFacts, "osds">,
  hosts: readonly string[],
  kept: readonly string[],
) => osds.filter(({ machine, uuid }) => hosts.includes(machine) && !kept.includes(uuid));

/**
 * @throws Error with Ceph's reason, if it would stop serving data without the daemons that still
 * run on these hosts
 */
export async function requireOkToStop(
  session: Session,
  members: Members,
  hosts: readonly string[],
): Promise<void> {
  const { facts } = await answering(session, members);
  const okToStop = (to: "mon" | "mgr", prefix: string, ids: readonly string[]): CephCommand[] =>
    ids.length === 0 ? [] : [{ to, command: { prefix, ids }, retrySeconds: 30 }];
  const monitors = facts.quorum.filter((name) => hosts.includes(name));
  const osds = leavingOsds(facts, hosts, []).filter(({ up }) => up);
  // Not `orch host ok-to-stop`, which also objects to the active manager, although its standby
  // takes over.
  await ceph(session, members, [
    ...okToStop("mon", "mon ok-to-stop", monitors),
    ...okToStop(
      "mgr",
      "osd ok-to-stop",
      osds.map(({ id }) => String(id)),
    ),
  ]);
}

/**
 * Marks the hosts, and takes their leaving OSDs out of the pools' CRUSH root. Data then move once,
 * and not again at the purge.
 * @param kept as for `leavingOsds`
 */
export async function markReplaced(
  session: Session,
  members: Members,
  hosts: readonly string[],
  kept: readonly string[],
): Promise<void> {
  const { facts } = await answering(session, members);
  const labels = hosts.map((hostname): CephCommand => ({
    to: "mgr",
    command: { prefix: "orch host label add", hostname, label: replacedMark },
    // The former machine may have had the active manager.
    retrySeconds: 180,
  }));
  const moves = leavingOsds(facts, hosts, kept).flatMap(({ id }): CephCommand[] => [
    { to: "mon", command: { prefix: "osd out", ids: [String(id)] } },
    {
      to: "mon",
      command: { prefix: "osd crush move", name: `osd.${id}`, args: [`root=${replacedMark}`] },
    },
  ]);
  await ceph(session, members, [...labels, ...moves], { timeoutSeconds: 600 });
}

/**
 * Waits for Ceph's recovery, and then purges the OSDs that `markReplaced` has taken out.
 * @returns their number
 */
export async function purgeReplaced(
  session: Session,
  members: Members,
  hosts: readonly string[],
): Promise<number> {
  const { facts } = await answering(session, members);
  const ids = facts.osds.filter(isReplaced).map(({ id }) => id);
  await purgeAfterRecovery(session, members, hosts.join(" and "), ids, DAY_SECONDS);
  const command = { prefix: "osd crush rm", name: replacedMark };
  await ceph(session, members, [{ to: "mon", command }]);
  return ids.length;
}
