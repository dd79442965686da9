import type { Session } from "#provider/kind";
import { answering, ceph, orchestrated, refreshDaemons, until } from "../../live/commands";
import type { ClusterFacts } from "../../live/facts";
import type { Members } from "../../live/read-cluster";

const timeoutSeconds = 600;

/**
 * The ids of the OSDs whose restarts a change of the monitors waits for. Read them before the change, since cephadm may stop the
 * first one at once. An OSD that is down already may be on a dead host, or be repaired only by a later step.
 */
export async function runningOsds(session: Session, members: Members): Promise<number[]> {
  const { facts } = await answering(session, members);
  return facts.osds.filter(({ up }) => up).map(({ id }) => id);
}

/**
 * After a change of the monitor map, cephadm reconfigures all daemons in the background, and 20.2.4 restarts each OSD for it.
 * This waits for those restarts, which would otherwise hit later steps, or the next preview.
 * @see `_check_daemons` in Ceph's mgr/cephadm/serve.py
 */
export async function awaitReconfiguredOsds(
  session: Session,
  members: Members,
  running: readonly number[],
): Promise<void> {
  const { facts } = await orchestrated(session, members);
  const pending = ({ osds, outdatedDaemons }: ClusterFacts) => {
    const names = osds
      .filter(
        ({ id, up }) => running.includes(id) && (!up || outdatedDaemons.includes(`osd.${id}`)),
      )
      .map(({ id }) => `osd.${id}`);
    return names.length > 0 ? `waiting for cephadm to reconfigure ${names.join(", ")}` : undefined;
  };
  if (pending(facts) === undefined) return;
  // This wakes cephadm, which may otherwise sleep for minutes.
  await ceph(session, members, [refreshDaemons]);
  // A timeout is no failure of the monitors: cephadm skips unmanaged services, and the OSDs have resources of their own.
  await until(session, members, timeoutSeconds, pending).catch(() =>
    session.signal.throwIfAborted(),
  );
}
