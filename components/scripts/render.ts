import { onRemoval } from "../../provider/files/on-removal";
import { shellScripts } from "../../provider/shell-file";
import type { OwnScript } from "./schema";

/**
 * Where a host keeps what undoes a script. It is one of the host's own files and runs when that is
 * removed, because the script's resource may be long gone by then, and does not know how to reach a
 * host that has left the inventory.
 */
export const removalFile = (name: string): string => `${onRemoval.folder}/script-${name}`;

/** The content of that file. */
export function renderRemoval(script: OwnScript): string {
  const constants = { NAME: script.name, DELETE: script.delete };
  return shellScripts(__dirname, "script.sh", constants)("undo_script");
}
