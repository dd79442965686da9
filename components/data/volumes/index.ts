/** What commands use of this layer. */
export { databaseAt } from "./database-folders";
export { isBackedUp, isInFolders } from "./backup-modes";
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
  diskDirectoryName,
  localDirectory,
  localFolder,
  locationOf,
  parseLocation,
} from "./live/local-disk";
export { mountCheck, parseUnmounted, unmountedFaults } from "./live/mount-check";
export { localVolumes, workerOf } from "./local";
export {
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
export { hasVolumes, planVolumes, usesProvisioner, volumesDirectory } from "./plan";
export { nestedPathWarnings, writableFoldersOn, writablePathsOn } from "./writable";
