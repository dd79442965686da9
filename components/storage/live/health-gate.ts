import type { Session } from "#provider/kind";
import { lostRedundancyOf, waitingFor } from "./health";
import type { Members } from "./read-cluster";
import { untilCopied } from "./space";

let change: Promise<unknown> = Promise.resolve();

/**
 * Changes that take something from the cluster, even briefly, run one at a time: the next one
 * begins when all data has all its copies again. Dependencies between resources cannot express
 * this, since the same resources may be created in parallel.
 * @throws Error if the cluster has not recovered after 15 minutes, or has no room to
 */
export function oneAtATime<T>(
  session: Session,
  members: Members,
  work: () => Promise<T>,
): Promise<T> {
  const next = async () => {
    await untilCopied(session, members, 900, (facts) => waitingFor(lostRedundancyOf(facts)));
    return work();
  };
  const mine = change.then(next, next);
  change = mine.catch(() => undefined);
  return mine;
}
