import { setTimeout as pause } from "node:timers/promises";
import type { Session } from "./kind";

/**
 * Calls `check` until it returns a value; undefined after the timeout.
 *
 * @param every seconds between two calls
 * @throws the reason with which the session was aborted
 */
export async function poll<T>(
  session: Pick<Session, "signal">,
  seconds: number,
  check: () => Promise<T | undefined>,
  every = 1,
): Promise<T | undefined> {
  const { signal } = session;
  const end = Date.now() + seconds * 1000;
  for (;;) {
    const answer = await check();
    if (answer !== undefined || Date.now() > end) return answer;
    // `pause` only reports that it was aborted; the signal has the reason.
    await pause(every * 1000, undefined, { signal }).catch(() => signal.throwIfAborted());
  }
}

/** Polls until a condition holds. @returns false after the timeout */
export async function pollUntil(
  session: Pick<Session, "signal">,
  seconds: number,
  holds: () => Promise<boolean>,
  every = 1,
): Promise<boolean> {
  const check = async () => ((await holds()) ? true : undefined);
  return (await poll(session, seconds, check, every)) === true;
}
