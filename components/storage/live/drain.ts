import type { Session } from "#provider/kind";
import { until } from "./commands";
import type { ClusterFacts, OsdFacts } from "./facts";
import type { Members } from "./read-cluster";

/**
 * Why the cluster cannot do without these OSDs: with fewer hosts than copies their data has nowhere
 * to go, and moving it would never end. Undefined if it can.
 */
export function drainRefusal(
  facts: ClusterFacts,
  leavers: readonly OsdFacts[],
): string | undefined {
  const left = leavers.map(({ id }) => id);
  const staying = facts.osds.filter((osd) => !left.includes(osd.id) && osd.up && osd.in);
  const hosts = new Set(staying.map(({ host }) => host)).size;
  const copies = Math.max(0, ...facts.pools.map(({ size }) => size));
  const names = left.map((id) => `osd.${id}`).join(", ");
  return hosts >= copies
    ? undefined
    : `without ${names}, only ${hosts} ${hosts === 1 ? "host is" : "hosts are"} left for ${copies} copies; ` +
        "add a host or lower storage.replicas first";
}

/** Describes the OSDs that are down, if they are the only reason for `drainRefusal`. */
function missingOsds(facts: ClusterFacts, leavers: readonly OsdFacts[]): string | undefined {
  if (leavers.length === 0) return undefined;
  const allUp = { ...facts, osds: facts.osds.map((osd) => ({ ...osd, up: true })) };
  if (drainRefusal(facts, leavers) === undefined || drainRefusal(allUp, leavers) !== undefined)
    return undefined;
  const down = facts.osds.filter((osd) => osd.in && !osd.up && !leavers.includes(osd));
  const names = down.map(({ id, machine }) => `osd.${id} of ${machine}`).join(", ");
  return `waiting for ${names} to start, since the other OSDs are on too few hosts for all copies`;
}

/**
 * The facts by which to judge a drain. When the set of monitors changes, which the removal of a
 * host does in the same run, cephadm restarts every OSD (seen with 20.2.4). So this waits for those
 * that are needed.
 * @throws Error if they do not start within five minutes
 */
export async function factsForDrain(
  session: Session,
  members: Members,
  isLeaving: (osd: OsdFacts) => boolean,
): Promise<ClusterFacts> {
  const pending = (now: ClusterFacts) => missingOsds(now, now.osds.filter(isLeaving));
  return (await until(session, members, 300, pending)).facts;
}
