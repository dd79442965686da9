import { enforcer } from "../../kubernetes/policy-enforcer";
import { queue } from "./node-rules";

const { name } = enforcer;
const labels = { "app.kubernetes.io/name": name };
const rbac = "rbac.authorization.k8s.io";

/**
 * kube-network-policies on every node. The kernel hands it the first packet of each connection of a
 * pod that a policy selects. It runs without `--fail-open`, so these packets are dropped while it
 * is down. It keeps working without the API, but needs it to start.
 *
 * Unlike upstream's manifest, it is not privileged and has no access to containerd's NRI socket.
 * That would only let it admit a new pod's connections a moment sooner.
 *
 * @param image full reference, with its digest
 * @see kube-network-policies v0.8.0: cmd/main.go, pkg/networkpolicy/controller.go, install.yaml
 */
export function renderEnforcer(image: string) {
  const verbs = ["list", "watch"];
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata: enforcer },
    {
      apiVersion: `${rbac}/v1`,
      kind: "ClusterRole",
      metadata: { name },
      rules: [
        { apiGroups: [""], resources: ["namespaces", "pods"], verbs },
        { apiGroups: ["networking.k8s.io"], resources: ["networkpolicies"], verbs },
      ],
    },
    {
      apiVersion: `${rbac}/v1`,
      kind: "ClusterRoleBinding",
      metadata: { name },
      roleRef: { apiGroup: rbac, kind: "ClusterRole", name },
      subjects: [{ kind: "ServiceAccount", ...enforcer }],
    },
    daemonSet(image),
  ];
}

function daemonSet(image: string) {
  const container = {
    name,
    image,
    command: ["/bin/netpol"],
    args: [
      "--hostname-override=$(NODE_NAME)",
      `--nfqueue-id=${queue}`,
      // The metrics cannot be turned off, and their default port would be open on all of the node's
      // addresses.
      "--metrics-bind-address=127.0.0.1:0",
    ],
    env: [{ name: "NODE_NAME", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } }],
    securityContext: {
      runAsUser: 0,
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"], add: ["NET_ADMIN"] },
    },
    resources: { requests: { cpu: "50m", memory: "50Mi" }, limits: { memory: "256Mi" } },
  };
  return {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: enforcer,
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          hostNetwork: true,
          priorityClassName: "system-node-critical",
          tolerations: [{ operator: "Exists" }],
          serviceAccountName: name,
          containers: [container],
        },
      },
    },
  };
}
