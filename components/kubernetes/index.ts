/** What commands use of this layer. */
export { fieldsOf, without } from "./live/api/fields";
export { controlPlaneStatuses, readyControlPlane } from "./live/membership/members";
export {
  authorityAdvice,
  certificateExpiries,
  renewalDays,
  urgentDays,
} from "./live/node/certificates";
export { changeNode } from "./live/node/drain";
export type { ClusterObject } from "./live/pods/cluster-objects";
export { isReady, type Pod, shouldRun, troubleOf } from "./live/pods/pod";
export { longestStopSeconds } from "./live/pods/stopping";
export { allowedLosses, keepingAdvice, parseUnkept, unkeptProbe } from "./live/pods/unkept";
export { nodeConstants } from "./live/shell";
export { siteStopSeconds } from "./plan";
export { nodeDemand } from "./prepare";
export { leastFreeGibibytes } from "./render-kubeadm";
