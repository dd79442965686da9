import { bucketConstants } from "../../components/backups/live/bucket";
import { backupConstants } from "../../components/backups/live/places";
import { TIMEOUT_SECONDS } from "../../components/health/topic";
import { nodeConstants } from "../../components/kubernetes/live/shell";
import { sizeConstants } from "../../components/volumes/sizes/render";
import { shellScripts } from "../../provider/shell-file";

/** The functions of status.sh. */
export const statusScript = shellScripts(__dirname, "status.sh", {
  ...nodeConstants,
  ...backupConstants,
  ...bucketConstants,
  ...sizeConstants,
  TIMEOUT: TIMEOUT_SECONDS,
});
