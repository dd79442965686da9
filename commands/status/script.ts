import { backupConstants, bucketConstants } from "../../components/data/backups";
import { TIMEOUT_SECONDS } from "../../components/site/health";
import { nodeConstants } from "../../components/kubernetes";
import { folderConstants, sizeConstants } from "../../components/data/volumes";
import { shellFile, shellScripts } from "../../provider/shell-file";

/** The functions of status.sh. */
export const statusScript = shellScripts(__dirname, "status.sh", {
  ...nodeConstants,
  ...backupConstants,
  ...bucketConstants,
  ...sizeConstants,
  ...folderConstants,
  TIMEOUT: TIMEOUT_SECONDS,
  UNWRITABLE: shellFile(__dirname, "unwritable.py"),
});
