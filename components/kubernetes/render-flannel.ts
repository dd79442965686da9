import { stringify } from "yaml";
import { sha256 } from "../../provider/text";
import type { Metadata } from "./live/api/types";
import { cniFile } from "./live/network/cni";
import type { ClusterPlan } from "./plan";

const namespace = "kube-flannel";
const name = "kube-flannel";
const labels = { app: "flannel", tier: "node" };

/**
 * Flannel with VXLAN between the nodes' mesh addresses, as single objects in the order in which
 * they are applied. The CNI plugin's binary is among the host's artifacts; the image is used for
 * the daemon only.
 *
 * @param image full reference
 * @returns each object's YAML by "Kind name" or "Kind namespace/name"
 * @see flannel v0.26.7 Documentation/kube-flannel.yml
 */
export function renderFlannel(plan: ClusterPlan, image: string): (readonly [string, string])[] {
  const configured = configuration(plan);
  const text = stringify(configured.data);
  const objects: Named[] = [
    namespaceOf(),
    role,
    binding,
    account,
    configured,
    daemons(plan, image, sha256(text)),
  ];
  return keyedTexts(objects);
}

/** The YAML of each object, with its key in an Addon. */
export function keyedTexts(objects: readonly Named[]): (readonly [string, string])[] {
  return objects.map(
    (object) =>
      [keyOf(object), stringify(object, { lineWidth: 0, aliasDuplicateObjects: false })] as const,
  );
}

export interface Named {
  readonly kind: string;
  readonly metadata: Metadata;
}

function keyOf({ kind, metadata }: Named): string {
  const within = metadata.namespace === undefined ? "" : `${metadata.namespace}/`;
  return `${kind} ${within}${metadata.name}`;
}

const namespaceOf = () => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name: namespace, labels: { "pod-security.kubernetes.io/enforce": "privileged" } },
});

const role = {
  apiVersion: "rbac.authorization.k8s.io/v1",
  kind: "ClusterRole",
  metadata: { name: "flannel" },
  rules: [
    { apiGroups: [""], resources: ["pods"], verbs: ["get"] },
    { apiGroups: [""], resources: ["nodes"], verbs: ["get", "list", "watch"] },
    { apiGroups: [""], resources: ["nodes/status"], verbs: ["patch"] },
  ],
};

const binding = {
  apiVersion: "rbac.authorization.k8s.io/v1",
  kind: "ClusterRoleBinding",
  metadata: { name: "flannel" },
  roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "flannel" },
  subjects: [{ kind: "ServiceAccount", name: "flannel", namespace }],
};

const account = {
  apiVersion: "v1",
  kind: "ServiceAccount",
  metadata: { name: "flannel", namespace },
};

/** The CNI configuration that flannel writes to each node. */
export function renderCni(): string {
  const network = {
    name: "cbr0",
    cniVersion: "0.3.1",
    plugins: [
      { type: "flannel", delegate: { hairpinMode: true, isDefaultGateway: true } },
      { type: "portmap", capabilities: { portMappings: true } },
    ],
  };
  return `${JSON.stringify(network, null, 2)}\n`;
}

function configuration(plan: ClusterPlan) {
  // Flannel expects the outer interface's MTU and subtracts the overhead itself.
  const backend = { Type: "vxlan", MTU: plan.mtu };
  // Flannel takes an IPv6 network under "Network" for a malformed IPv4 one, and does not start.
  const pods = plan.podNetwork.includes(":")
    ? { EnableIPv4: false, EnableIPv6: true, IPv6Network: plan.podNetwork }
    : { Network: plan.podNetwork };
  return {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "kube-flannel-cfg", namespace, labels },
    data: {
      "cni-conf.json": renderCni(),
      "net-conf.json": `${JSON.stringify({ ...pods, Backend: backend }, null, 2)}\n`,
    },
  };
}

/**
 * @param digest of the configuration: a flannel daemon reads it only when it starts, so a change
 * must replace the pods
 */
function daemons(plan: ClusterPlan, image: string, digest: string) {
  const field = (path: string) => ({ valueFrom: { fieldRef: { fieldPath: path } } });
  // The daemon takes about 45 MiB, and each iptables that it starts reads all rules of the node on
  // top of that.
  const resources = { requests: { cpu: "100m", memory: "50Mi" }, limits: { memory: "256Mi" } };
  const hostPath = (path: string) => ({ hostPath: { path } });
  return {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: { name, namespace, labels },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels, annotations: { "croft.internal/configuration": digest } },
        spec: {
          nodeSelector: { "kubernetes.io/os": "linux" },
          hostNetwork: true,
          priorityClassName: "system-node-critical",
          // Upstream tolerates NoSchedule only: a node with a NoExecute taint would lose its
          // network and never be Ready.
          tolerations: [{ operator: "Exists" }],
          serviceAccountName: "flannel",
          initContainers: [
            {
              name: "install-cni",
              image,
              command: ["cp"],
              args: ["-f", "/etc/kube-flannel/cni-conf.json", cniFile],
              resources,
              volumeMounts: [
                { name: "cni", mountPath: "/etc/cni/net.d" },
                { name: "flannel-cfg", mountPath: "/etc/kube-flannel/" },
              ],
            },
          ],
          containers: [
            {
              name,
              image,
              command: ["/opt/bin/flanneld"],
              args: ["--ip-masq", "--kube-subnet-mgr", `--iface=${plan.interfaceName}`],
              resources,
              securityContext: {
                privileged: false,
                capabilities: { add: ["NET_ADMIN", "NET_RAW"] },
              },
              env: [
                { name: "POD_NAME", ...field("metadata.name") },
                { name: "POD_NAMESPACE", ...field("metadata.namespace") },
                { name: "EVENT_QUEUE_DEPTH", value: "5000" },
              ],
              volumeMounts: [
                { name: "run", mountPath: "/run/flannel" },
                { name: "flannel-cfg", mountPath: "/etc/kube-flannel/" },
                { name: "xtables-lock", mountPath: "/run/xtables.lock" },
              ],
            },
          ],
          volumes: [
            { name: "run", ...hostPath("/run/flannel") },
            { name: "cni", ...hostPath("/etc/cni/net.d") },
            { name: "flannel-cfg", configMap: { name: "kube-flannel-cfg" } },
            {
              name: "xtables-lock",
              hostPath: { path: "/run/xtables.lock", type: "FileOrCreate" },
            },
          ],
        },
      },
    },
  };
}
