import { ceph, refreshDaemons } from "../../live/commands";
import { drainRefusal, factsForDrain } from "../../live/drain";
import type { ClusterFacts, OsdFacts } from "../../live/facts";
import { purgeAfterRecovery } from "../../live/purge";
import type { Members } from "../../live/read-cluster";
import type { Session } from "#provider/kind";

function osdsOn(hostname: string, { osds }: ClusterFacts): OsdFacts[] {
  return osds.filter(({ machine }) => machine === hostname);
}

/** Why a host that was removed while it was declared offline cannot be purged; undefined if it can. */
export function purgeRefusal(facts: ClusterFacts, hostname: string): string | undefined {
  const osds = osdsOn(hostname, facts);
  const running = osds.find(({ up }) => up);
  if (running !== undefined)
    return (
      `${hostname} was removed while declared offline, but its osd.${running.id} is running: switch the host off, or add ` +
      "it again without `state: offline`, run `npx croft up`, and remove it then"
    );
  return osds.length === 0 ? undefined : drainRefusal(facts, osds);
}

/**
 * Takes the OSDs of a host that is off and will not return out of the cluster.
 * @throws Error if the host is running, its data has nowhere to go, or the copies are not complete within four hours
 */
export async function purgeOfflineOsds(
  session: Session,
  members: Members,
  hostname: string,
): Promise<void> {
  const facts = await factsForDrain(session, members, ({ machine }) => machine === hostname);
  const refusal = purgeRefusal(facts, hostname);
  if (refusal !== undefined) throw new Error(refusal);
  const ids = osdsOn(hostname, facts).map(({ id }) => id);
  if (ids.length > 0) {
    const out = { prefix: "osd out", ids: ids.map(String) };
    await ceph(session, members, [{ to: "mon", command: out }]);
    await purgeAfterRecovery(session, members, hostname, ids, 4 * 3600);
  }
  await ceph(session, members, [refreshDaemons]);
}
