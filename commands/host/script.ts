import { buildConstants } from "../../components/builds/live/places";
import { tincNetwork } from "../../components/mesh/live/names";
import { interfaceOf } from "../../components/mesh/plan";
import { folderConstants } from "../../components/volumes/live/folders";
import type { Host } from "../../inventory/site";
import { shellScripts } from "../../provider/shell-file";
import { type HostFolder, sourceOf } from "./transfers";

/** The folder inside a `path` that restores use too. It is no part of the data. */
export const notesFolder = ".croft-restore";

export const meshUnits = {
  wireguard: `wg-quick@${interfaceOf("wireguard")}.service`,
  tinc: `tinc@${tincNetwork}.service`,
};

/** The functions of host.sh. */
export const hostScript = shellScripts(__dirname, "host.sh", {
  ...folderConstants,
  ...buildConstants,
  NOTES: notesFolder,
  MESH_UNITS: Object.values(meshUnits),
});

/** A function of host.sh for one folder. */
export const folderScript = (step: string, { folder, claim = "" }: HostFolder, more = {}) => ({
  text: hostScript(step),
  vars: { folder, claim, ...more },
});

/** What the mark of an unfinished copy says. */
export const originOf = (copy: HostFolder, former: Host) =>
  `a copy of ${sourceOf(copy)} from the machine with the key ${former.hostKey}`;
