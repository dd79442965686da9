/** What commands use of this layer. */
export { changeFence } from "./fencing/change";
export { patchLock, pauseFile } from "./fencing/places";
export { fenceAccessOf, fencingHosts } from "./fencing/plan";
export { abandonMount } from "./kinds/ceph-mount/kind";
export { ceph, until } from "./live/commands";
export { type DiskFacts, diskRefusal, inspectDisk } from "./live/disk";
export type { ClusterFacts } from "./live/facts";
export { outagesOf } from "./live/health";
export { readClusterOrSilence } from "./live/read-cluster";
export { leavingOsds, markReplaced, purgeReplaced, requireOkToStop } from "./live/replacement";
export { planStorage } from "./plan";
