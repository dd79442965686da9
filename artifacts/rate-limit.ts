import { setTimeout as sleep } from "node:timers/promises";

/** The least wait before each further attempt. ghcr.io's limits pass within milliseconds. */
const BACKOFF_MILLISECONDS = [100, 400, 1600];

/** A longer wait means that a quota is used up, which is better reported at once. */
const MAX_WAIT_MILLISECONDS = 30_000;

/** Zero if the server names no wait. @see RFC 9110, "Retry-After" */
function requestedMilliseconds({ headers }: Response): number {
  const value = headers.get("retry-after") ?? "";
  if (/^\d+(\.\d+)?$/.test(value)) return Number(value) * 1000;
  return Date.parse(value) - Date.now() || 0;
}

/** Repeats a request a few times while it is answered with "429 Too Many Requests". @returns the last response */
export async function retryRateLimited(send: () => Promise<Response>): Promise<Response> {
  for (const least of BACKOFF_MILLISECONDS) {
    const response = await send();
    const wait = Math.max(least, requestedMilliseconds(response));
    if (response.status !== 429 || wait > MAX_WAIT_MILLISECONDS) return response;
    await response.body?.cancel();
    await sleep(wait);
  }
  return send();
}
