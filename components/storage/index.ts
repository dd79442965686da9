/** What commands use of this layer. */
export { patchLock, pauseFile } from "./fencing/places";
export { fencingHosts } from "./fencing/plan";
export { ceph, until } from "./live/commands";
export { planStorage } from "./plan";
