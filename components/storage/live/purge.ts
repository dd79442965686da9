import type { Session } from "#provider/kind";
import { ceph, type CephCommand } from "./commands";
import type { ClusterFacts } from "./facts";
import type { Members } from "./read-cluster";
import { untilCopied } from "./space";

/** Describes what is still to be replicated; undefined if all data is fully replicated. */
function uncopied({ unclean, health }: ClusterFacts): string | undefined {
  if (unclean === 0) return undefined;
  const pgChecks = Object.entries(health.checks).filter(([code]) => code.startsWith("PG_"));
  return pgChecks.map(([, text]) => text).join("; ") || `${unclean} placement groups left`;
}

/**
 * Purges OSDs that are down and out, but only after Ceph has re-replicated their data: if another
 * disk fails meanwhile, they may still be revived.
 * @param host theirs, for the progress text
 * @throws Error if their data has nowhere to go, or the copies are not complete in time
 */
export async function purgeAfterRecovery(
  session: Session,
  members: Members,
  host: string,
  ids: readonly number[],
  timeoutSeconds: number,
): Promise<void> {
  await untilCopied(session, members, timeoutSeconds, (now) => {
    const rest = uncopied(now);
    return rest && `re-replicating the data of ${host}: ${rest}`;
  });
  // Ceph itself refuses while it may need the OSD, and until its statistics are up to date.
  // `yes_i_really_mean_it` would skip that.
  const purge = (id: number): CephCommand => ({
    to: "mgr",
    command: { prefix: "osd purge", id },
    retrySeconds: 120,
  });
  await ceph(session, members, ids.map(purge), { timeoutSeconds: 300 + 120 * ids.length });
}
