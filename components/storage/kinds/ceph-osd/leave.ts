import { ceph, type CephCommand } from "../../live/commands";
import { drainRefusal, factsForDrain } from "../../live/drain";
import type { Members } from "../../live/read-cluster";
import { untilCopied } from "../../live/space";
import type { Session } from "#provider/kind";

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
  // One that is down looks drained to the orchestrator, which then waits until somebody has marked it out.
  const out: CephCommand = { to: "mon", command: { prefix: "osd out", ids } };
  await ceph(session, members, [
    ...(osd.up ? [] : [out]),
    // The orchestrator drains it, waits until it is safe to destroy, and only then stops and purges it.
    { to: "mgr", command: { prefix: "orch osd rm", osd_id: ids, zap } },
  ]);
  await untilCopied(session, members, 4 * 3600, ({ osds, health }) =>
    osds.some((osd) => osd.id === id)
      ? `draining osd.${id}: ${Object.values(health.checks)[0] ?? "almost done"}`
      : undefined,
  );
}
