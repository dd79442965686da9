import { join } from "node:path";
import { backupConstants } from "../../components/data/backups/live/places";
import { nodeConstants } from "../../components/kubernetes/live/shell";
import { STAMP } from "../../provider/files/read";
import { shellScripts } from "../../provider/shell-file";

const constants = { ...nodeConstants, ...backupConstants, STAMP, WIREGUARD_INTERFACE: "wg0" };

/**
 * A script that calls single functions of a file. One that `command` defines takes the place of the
 * file's.
 * @param file from the project's folder
 */
export function scriptFrom(file: string, command: string): string {
  return shellScripts(join(__dirname, "../.."), file, constants)(command);
}

/** The same on a node of the cluster, with all that its repairs use. */
export function onNode(command: string): string {
  return scriptFrom("components/kubernetes/live/node/repairing.sh", `on_node\n${command}`);
}
