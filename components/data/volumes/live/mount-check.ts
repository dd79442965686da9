import { join } from "node:path";
import { packageRoot } from "#inventory/project";
import type { HostAccess } from "#provider/access";
import type { Reader, Script } from "#provider/kind";
import { shellFile } from "#provider/shell-file";
import { rows } from "#provider/text";

/**
 * The pods' own script, so that Croft reports exactly what they wait for. A path has no line break.
 */
const text = `set -f; IFS='\n'; set -- $folders; unset IFS
${shellFile(join(packageRoot(), "charts", "programs"), "wait-for-mounts.sh")}`;

/**
 * Prints "MOUNT_POINT<tab>FOLDER" for those of these folders that are on a filesystem of /etc/fstab
 * which is not mounted.
 */
export function mountCheck(folders: readonly string[]): Script {
  return { text, vars: { folders: [...new Set(folders)].join("\n") } };
}

/** @param stdout of {@link mountCheck} */
export const parseUnmounted = (stdout = "") =>
  rows(stdout).map((row) => {
    const [mountPoint = "", folder = ""] = row.split("\t");
    return { mountPoint, folder };
  });

/**
 * Why these folders cannot be used on a host: what is written there would land beneath a mount
 * point.
 */
export async function unmountedFaults(
  reader: Reader,
  access: HostAccess,
  folders: readonly string[],
): Promise<string[]> {
  const { stdout } = await reader.probe(access, mountCheck(folders));
  return parseUnmounted(stdout).map(
    ({ mountPoint, folder }) =>
      `${folder} belongs on ${mountPoint}, which ${access.host} has not mounted; run \`mount ${mountPoint}\` there`,
  );
}
