import type { Script } from "#provider/kind";
import { mountCheck, parseUnmounted } from "../../data/volumes/live/mount-check";
import { allowAdvice } from "../schema/allowances";
import type { AwaitedFolder } from "../data/host-folders";

/** Checks on a host which of these folders are on a filesystem that is not mounted. */
export function unmountedProbe(awaited: readonly AwaitedFolder[]): Script {
  return mountCheck(awaited.map(({ folder }) => folder));
}

/** @param stdout of that probe */
export function unmountedProblems(awaited: readonly AwaitedFolder[], stdout = "") {
  return parseUnmounted(stdout).flatMap(({ mountPoint, folder }) => {
    const users = awaited.filter((candidate) => candidate.folder === folder);
    return [...new Map(users.map((folder) => [folder.release, folder])).values()].map(
      ({ release, host }) => ({
        subject: release,
        problem: `its pod waits for ${mountPoint} on ${host}, which holds ${folder} and is in /etc/fstab, but is not mounted`,
        advice: `Connect the disk, and run \`mount ${mountPoint}\` on ${host}. ${allowAdvice(release, "unmounted-paths")}.`,
      }),
    );
  });
}
