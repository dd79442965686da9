/**
 * The DaemonSet that `kubernetes.networkPolicies` installs. Its image and its container have the
 * same name.
 */
export const enforcer = { name: "kube-network-policies", namespace: "kube-system" } as const;
