import type { HostAccess } from "../access";
import { isSilent, UnreachableError } from "./errors";
import { Pool } from "./pool";

/**
 * How a machine responds on its SSH port. "busy": its kernel responds but nobody can log in,
 * because it is starting or shutting down.
 */
export type Standing = "up" | "busy" | "silent";

/**
 * Checks once, over a new connection.
 * @throws Error if another machine answers, or accepts none of our keys
 */
export async function standingOf(access: HostAccess): Promise<Standing> {
  const pool = new Pool();
  try {
    await pool.connect(access, false);
    return "up";
  } catch (error) {
    if (!(error instanceof UnreachableError)) throw error;
    const [failure] = error.failures;
    if (failure === undefined || !failure.step.startsWith("connecting")) throw error;
    return isSilent(failure) ? "silent" : "busy";
  } finally {
    await pool.close();
  }
}
