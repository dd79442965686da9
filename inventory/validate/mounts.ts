import type { DraftHost } from "../draft";
import { mountingHosts } from "../site";

/** A mount in one of these would hide files that the system needs, or the CNI plugins. */
const systemFolders = [
  "/bin",
  "/boot",
  "/dev",
  "/etc",
  "/lib",
  "/lib32",
  "/lib64",
  "/libx32",
  "/opt/cni",
  "/proc",
  "/root",
  "/run",
  "/sbin",
  "/sys",
  "/tmp",
  "/usr",
  "/var",
];

/** A mount directly on one of these would hide what others keep there. */
const sharedFolders = ["/home", "/opt"];

/**
 * Why nothing can be mounted or shared at a path, and what to write instead; undefined if it can.
 */
export function mountReason(path: string, hosts: readonly DraftHost[]): string | undefined {
  const reason = (what: string) => `${what}; write a path like /srv/home`;
  if (systemFolders.some((folder) => isWithin(path, folder)))
    return reason(`${path} is in a system folder`);
  if (sharedFolders.includes(path)) return reason(`a mount would hide everything in ${path}`);
  const lockedOut = mountingHosts(hosts).find(({ user }) =>
    isWithin(`/home/${user}/.ssh/authorized_keys`, path),
  );
  return (
    lockedOut &&
    reason(
      `a mount would hide the SSH login keys in /home/${lockedOut.user}/.ssh on ${lockedOut.name}`,
    )
  );
}

/** Whether a path is the folder or lies below it. */
export function isWithin(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}
