import type { Host } from "#inventory/site";
import { agentMemory, agentOptions, intakeUrl } from "./render";

const name = "vlagent";
const metadata = { name, namespace: "kube-system" };
const labels = { "app.kubernetes.io/name": name };
const rbac = "rbac.authorization.k8s.io";

/**
 * The DaemonSet that sends each node's container logs to the server, and its RBAC objects.
 * @param image full reference, with its digest
 * @see docs.victoriametrics.com, "vlagent", section "Deploy on Kubernetes without Helm"
 */
export function renderCollector(image: string, server: Host) {
  const rule = (resource: string, verbs: string[]) => ({
    apiGroups: [""],
    resources: [resource],
    verbs,
  });
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata },
    {
      apiVersion: `${rbac}/v1`,
      kind: "ClusterRole",
      metadata: { name },
      rules: [
        rule("pods", ["get", "list", "watch"]),
        rule("nodes", ["get"]),
        rule("namespaces", ["list"]),
      ],
    },
    {
      apiVersion: `${rbac}/v1`,
      kind: "ClusterRoleBinding",
      metadata: { name },
      roleRef: { apiGroup: rbac, kind: "ClusterRole", name },
      subjects: [{ kind: "ServiceAccount", ...metadata }],
    },
    daemonSet(image, server),
  ];
}

function daemonSet(image: string, server: Host) {
  const state = "/var/lib/vlagent";
  // The files in the first folder are links into the second.
  const folders = { containers: "/var/log/containers", pods: "/var/log/pods", state };
  const container = {
    name,
    image,
    args: [
      "-kubernetesCollector",
      "-kubernetesCollector.decolorizeFields=_msg",
      "-httpListenAddr=127.0.0.1:9429",
      ...agentOptions(intakeUrl(server), state),
    ],
    env: [{ name: "GOMEMLIMIT", value: agentMemory }],
    // It runs as root, who owns the logs, and needs no privilege beyond that.
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"] },
    },
    resources: { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "256Mi" } },
    volumeMounts: Object.entries(folders).map(([volume, mountPath]) => ({
      name: volume,
      mountPath,
      ...(mountPath !== state && { readOnly: true }),
    })),
  };
  return {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata,
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          priorityClassName: "system-node-critical",
          serviceAccountName: name,
          tolerations: [{ operator: "Exists" }],
          containers: [container],
          volumes: Object.entries(folders).map(([volume, path]) => ({
            name: volume,
            hostPath: { path, type: "DirectoryOrCreate" },
          })),
        },
      },
    },
  };
}
