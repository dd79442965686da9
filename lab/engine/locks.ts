/** The fields of a lock in Pulumi's file backend that identify its owner. */
export interface LockContent {
  readonly pid: number;
  readonly hostname: string;
}

/**
 * Whether a lock's owner is certainly gone: a process of this machine that no longer exists. Locks
 * of other machines are never considered stale.
 * @param text the lock file, JSON
 */
export function isStale(
  text: string,
  hostname: string,
  isAlive: (pid: number) => boolean,
): boolean {
  const lock = JSON.parse(text) as LockContent;
  return lock.hostname === hostname && !isAlive(lock.pid);
}
