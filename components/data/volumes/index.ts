/** What commands use of this layer. */
export { databaseAt } from "./database-folders";
export {
  type Coverage,
  declaredMode,
  isBackedUp,
  isInFolders,
  isWithRelease,
} from "./backup-modes";
export { chartClaims } from "./charts";
export {
  findFolders,
  folderConstants,
  type Folders,
  hasData,
  type Location,
  findLocalFolders,
  locationsWithFiles,
  sharedStorage,
} from "./live/folders";
export {
  describeMissing,
  directoryOn,
  diskDirectoryName,
  localDirectory,
  localFolder,
  locationOf,
  parseLocation,
} from "./live/local-disk";
export { mountCheck, parseUnmounted, unmountedFaults } from "./live/mount-check";
export { localVolumes, workerOf } from "./local";
export {
  coverageOfClaim,
  isClaim,
  isWritten,
  siteVolumes,
  undeclaredClaims,
  type Volume,
  volumeAt,
  volumeNamed,
  volumesOf,
} from "./model";
export { type Place, placeAt, sharedFilesAt } from "./places";
export {
  claimFolder,
  claimsVolumes,
  hasVolumes,
  planLocalVolumes,
  planVolumes,
  usesProvisioner,
  volumeHosts,
  volumesDirectory,
} from "./plan";
export { declaredSizes, pathsOn, sharedSizeHosts } from "./sizes/plan";
export { sizeConstants } from "./sizes/render";
export { nestedPathWarnings, writableFoldersOn, writablePathsOn } from "./writable";
