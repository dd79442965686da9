/** What commands use of this layer. */
export {
  allArchivesOf,
  type Archive,
  archiveScript,
  archivesOf,
  chosen,
  inspectArchive,
  lastOf,
  lastWithSnapshot,
  parseArchives,
  read,
  type ReadableArchive,
  stalePathWarnings,
  TIMEOUT_SECONDS,
} from "./archives";
export { restoreSecrets, secretsIn } from "./chart-secrets";
export {
  filesOf,
  isHostPath,
  openBackup,
  type OpenBackup,
  select,
  type Selection,
} from "./contents";
export { uncoveredWarnings } from "./coverage";
export {
  type Destination,
  destinationOfClaim,
  destinationOfPath,
  destinationsOf,
} from "./destinations";
export { layerData } from "./layer-data";
export {
  currentLocations,
  otherOwners,
  refreshShared,
  requireWritable,
  surveyFolders,
} from "./locations";
export { openRepository, type Reader, readerVars } from "./readers";
export { releaseNamed } from "./release-named";
export {
  archivesOfOwner,
  backupsOfRelease,
  readableArchives,
  releaseArchives,
  type RepositoryChoice,
  type StoredBackup,
} from "./repositories";
export {
  catchUp,
  discard,
  exchange,
  isIncremental,
  keepsAdded,
  newerFiles,
  type Restored,
  unpack,
} from "./restore";
export { restoreHostFiles, unpackElsewhere } from "./restore-steps";
export {
  commandLine,
  confiningTo,
  mirror,
  type Route,
  routeBetween,
  rsync,
  rsyncScript,
  type Sender,
} from "./rsync";
export { controlPlane, type LeasedRelease, withLease } from "./with-lease";
export { refuseUnkeptInRelease, refuseUnkeptOnHosts } from "./unkept";
