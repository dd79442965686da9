import { tincNetwork } from "../../components/mesh/live/names";
import { interfaceOf } from "../../components/mesh/plan";
import { folderConstants } from "../../components/volumes/live/folders";
import { shellScripts } from "../../provider/shell-file";

/** The functions of host.sh. */
export const hostScript = shellScripts(__dirname, "host.sh", {
  ...folderConstants,
  MESH_UNITS: `wg-quick@${interfaceOf("wireguard")}.service tinc@${tincNetwork}.service`,
});
