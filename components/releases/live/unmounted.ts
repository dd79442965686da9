import { join } from "node:path";
import { packageRoot } from "../../../inventory/project";
import type { Script } from "../../../provider/kind";
import { shellFile } from "../../../provider/shell-file";
import { rows } from "../../../provider/text";
import { allowAdvice } from "../allowances";
import type { AwaitedFolder } from "../host-folders";

/** The pods' own script, so that Croft reports exactly what they wait for. A path has no line break. */
const text = `set -f; IFS='\n'; set -- $folders; unset IFS
${shellFile(join(packageRoot(), "charts", "programs"), "wait-for-mounts.sh")}`;

/** Checks on a host which of these folders are on a filesystem that is not mounted. */
export function unmountedProbe(awaited: readonly AwaitedFolder[]): Script {
  return { text, vars: { folders: [...new Set(awaited.map(({ folder }) => folder))].join("\n") } };
}

/** @param stdout of that probe */
export function unmountedProblems(awaited: readonly AwaitedFolder[], stdout = "") {
  return rows(stdout).flatMap((row) => {
    const [mountPoint, folder] = row.split("\t");
    const users = awaited.filter((one) => one.folder === folder);
    return [...new Map(users.map((one) => [one.release, one])).values()].map(
      ({ release, host }) => ({
        subject: release,
        problem: `its pod waits for ${mountPoint} on ${host}, which holds ${folder} and is in /etc/fstab, but is not mounted`,
        advice: `Connect the disk, and run \`mount ${mountPoint}\` on ${host}. ${allowAdvice(release, "unmounted-paths")}.`,
      }),
    );
  });
}
