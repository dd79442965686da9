/** What commands use of this layer. */
export { findMark, parseComment } from "./live/archive-comment";
export { detachedScript } from "./live/borg";
export {
  bucketConstants,
  type BucketFolder,
  isKey,
  renderRclone,
  restoredFolder,
} from "./live/bucket";
export {
  backupConstants,
  failedStateSeries,
  folderAt,
  isOfHost,
  isUsableState,
  passphrase,
  releaseSeries,
  timeInName,
  upgradeSuffix,
} from "./live/places";
export { serverScript } from "./live/server";
export { parseSizeNote } from "./live/sizes";
export { type HostBackupPlan, planBackups, presentServers, stateBackupPlan } from "./plan";
export { type CopyPlan, planCopy } from "./plan-copy";
export { planReleaseBackups } from "./plan-releases";
export { folderOf, isUrl, type Target } from "./schema";
