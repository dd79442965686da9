const name = "metrics-server";
const namespace = "kube-system";
const metadata = { name, namespace };
const labels = { "app.kubernetes.io/name": name };
const port = 10250;
const group = "metrics.k8s.io";
const rbac = "rbac.authorization.k8s.io";

/**
 * metrics-server. Its APIService is created last and deleted first: while that has no backend, no
 * namespace can be deleted.
 *
 * @param image full reference, with its digest
 * @see metrics-server v0.8.1: the flags in cmd/metrics-server/app/options, and the RBAC rules in
 * manifests/base
 */
export function renderMetricsServer(image: string) {
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata },
    ...rbacObjects(),
    deployment(image),
    {
      apiVersion: "v1",
      kind: "Service",
      metadata,
      spec: { selector: labels, ports: [{ name: "https", port: 443, targetPort: port }] },
    },
    {
      apiVersion: "apiregistration.k8s.io/v1",
      kind: "APIService",
      metadata: { name: `v1beta1.${group}` },
      spec: {
        group,
        version: "v1beta1",
        service: { ...metadata, port: 443 },
        // It signs a certificate for itself at each start. Upstream's manifests do the same.
        insecureSkipTLSVerify: true,
        groupPriorityMinimum: 100,
        versionPriority: 100,
      },
    },
  ];
}

function rbacObjects() {
  const apiVersion = `${rbac}/v1`;
  const reading = { resources: ["nodes", "pods"], verbs: ["get", "list", "watch"] };
  const binding = (own: string, kind: "Role" | "ClusterRole", role: string) => ({
    apiVersion,
    kind: `${kind}Binding`,
    metadata: { name: own, ...(kind === "Role" && { namespace }) },
    roleRef: { apiGroup: rbac, kind, name: role },
    subjects: [{ kind: "ServiceAccount", ...metadata }],
  });
  return [
    {
      apiVersion,
      kind: "ClusterRole",
      metadata: { name },
      rules: [
        { apiGroups: [""], ...reading },
        { apiGroups: [""], resources: ["nodes/metrics"], verbs: ["get"] },
      ],
    },
    {
      // Whoever may view pods may view their resource usage.
      apiVersion,
      kind: "ClusterRole",
      metadata: { name: `${name}-view`, labels: { [`${rbac}/aggregate-to-view`]: "true" } },
      rules: [{ apiGroups: [group], ...reading }],
    },
    binding(name, "ClusterRole", name),
    // With these two, it delegates authentication and authorisation to the API server.
    binding(`${name}-callers`, "ClusterRole", "system:auth-delegator"),
    binding(`${name}-callers`, "Role", "extension-apiserver-authentication-reader"),
  ];
}

function deployment(image: string) {
  const container = {
    name,
    image,
    args: [
      `--secure-port=${port}`,
      // Keeps its key in memory.
      "--cert-dir=",
      "--metric-resolution=15s",
      // That is the mesh address, and the mesh authenticates the host. A kubelet signs its own
      // certificate: a signed one (`serverTLSBootstrap`) would need a controller that approves its
      // yearly renewal.
      "--kubelet-preferred-address-types=InternalIP",
      "--kubelet-insecure-tls",
    ],
    readinessProbe: { httpGet: { scheme: "HTTPS", path: "/readyz", port }, timeoutSeconds: 5 },
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"] },
    },
    resources: { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "256Mi" } },
  };
  // It is evicted from a lost node after 30 seconds instead of five minutes.
  const fastEviction = ["not-ready", "unreachable"].map((taint) => ({
    key: `node.kubernetes.io/${taint}`,
    operator: "Exists",
    effect: "NoExecute",
    tolerationSeconds: 30,
  }));
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata,
    spec: {
      replicas: 1,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          serviceAccountName: name,
          priorityClassName: "system-cluster-critical",
          tolerations: [
            { key: "node-role.kubernetes.io/control-plane", operator: "Exists" },
            ...fastEviction,
          ],
          securityContext: { runAsNonRoot: true, runAsUser: 65534 },
          containers: [container],
        },
      },
    },
  };
}
