import { shellScripts } from "../../../provider/shell-file";
import { backupConstants } from "./places";

/** Shell text after which Borg can open the host's repository. */
export const borgEnvironment = shellScripts(__dirname, "borg.sh", backupConstants)("use_borg");
