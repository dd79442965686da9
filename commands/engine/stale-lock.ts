import { existsSync, rmSync } from "node:fs";
import { homedir, hostname, userInfo } from "node:os";
import { resolve } from "node:path";

/** How a file backend lists a lock. @see checkForLock in pkg/backend/diy/lock.go of Pulumi */
const listedLock = /^\s*file:\/\/(.*?\.json)(?:\?\S*)?: created by (.*) \(pid (\d+)\) at /gm;

/**
 * Removes the locks that a process of this user on this workstation has left behind. Of any other, nobody here can tell.
 * @param message Pulumi's error
 * @returns whether there were any
 */
export function removeStaleLocks(message: string, project: string): boolean {
  const stale = [...message.matchAll(listedLock)]
    .filter(
      ([, , owner, pid]) => owner === `${userInfo().username}@${hostname()}` && isGone(Number(pid)),
    )
    .map(([, path]) => resolve(project, decodeURIComponent(path!).replace(/^~/, homedir())))
    .filter((file) => existsSync(file));
  for (const file of stale)
    for (const suffix of ["", ".attrs"]) rmSync(file + suffix, { force: true });
  return stale.length > 0;
}

function isGone(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}
