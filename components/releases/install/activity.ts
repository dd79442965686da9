/**
 * After the first error, the engine begins no further step. A release that fails within seconds
 * would keep the others from being installed, and leave one stopped that has just been backed up.
 * So its error waits for them.
 */
import type { Session } from "#provider/kind";
import { pollUntil } from "#provider/poll";

/**
 * Helm's step lies between two of this provider's, and takes less than this unless it waits for a
 * chart.
 */
const gapSeconds = 10;

let running = 0;
/** When the last step has succeeded, in milliseconds since 1970. */
let lastSuccess = 0;

/** Runs a step of a release. */
export async function asActivity<T>(step: () => Promise<T>): Promise<T> {
  running++;
  try {
    const result = await step();
    lastSuccess = Date.now();
    return result;
  } finally {
    running--;
  }
}

export async function awaitOtherReleases(session: Session): Promise<void> {
  const isIdle = () => running === 0 && Date.now() - lastSuccess > gapSeconds * 1000;
  await pollUntil(session, Infinity, () => Promise.resolve(isIdle()));
}
