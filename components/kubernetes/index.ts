/** What commands use of this layer. */
export { fieldsOf, without } from "./live/api/fields";
export { controlPlaneStatuses, readyControlPlane } from "./live/membership/members";
export { changeNode } from "./live/node/drain";
export { isReady, type Pod, troubleOf } from "./live/pods/pod";
export { longestStopSeconds } from "./live/pods/stopping";
export { nodeConstants } from "./live/shell";
export { siteStopSeconds } from "./plan";
export { leastFreeGibibytes } from "./render-kubeadm";
export { SshApi } from "./live/api/ssh";
export { applyAll, KubernetesApi } from "./live/api/api";
export { withApi } from "./live/api/https";
