import { bucketConstants } from "../../components/backups/live/bucket";
import { backupConstants } from "../../components/backups/live/places";
import { TIMEOUT_SECONDS } from "../../components/health/topic";
import { nodeConstants } from "../../components/kubernetes/live/shell";
import { folderConstants } from "../../components/volumes/live/folders";
import { sizeConstants } from "../../components/volumes/sizes/render";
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
