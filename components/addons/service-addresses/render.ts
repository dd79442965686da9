import { type AddressesPlan, speakerPorts } from "./plan";

/** Previews quote the last log lines of pods only in namespaces that begin with "kube-". */
export const namespace = "kube-metallb";

type Workload = "controller" | "speaker";

/**
 * MetalLB for layer 2. It has no webhook, which would only validate what Croft writes, and would
 * fail every preview while its pod is down.
 *
 * @param images full references, with their digests
 * @see MetalLB v0.16.2: the flags in controller/main.go and speaker/main.go, and what internal/k8s
 * watches
 */
export function renderMetalLb({ away }: AddressesPlan, images: Readonly<Record<Workload, string>>) {
  const labels = { "pod-security.kubernetes.io/enforce": "privileged" };
  return [
    { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace, labels } },
    ...Object.entries(plurals).map(([kind, plural]) => definition(kind, plural)),
    ...account("controller"),
    ...account("speaker"),
    quietInterfaces,
    controller(images.controller, away),
    speakers(images.speaker, away),
  ];
}

/**
 * MetalLB's address pools, and an L2Advertisement for all of them. MetalLB rejects an empty pool.
 */
export function renderPools({ named, free }: AddressesPlan) {
  const object = (kind: string, name: string) => ({
    apiVersion: "metallb.io/v1beta1",
    kind,
    metadata: { name, namespace },
  });
  const pools = Object.entries({ free, named }).filter(([, { length }]) => length > 0);
  return [
    ...pools.map(([name, addresses]) => ({
      ...object("IPAddressPool", name),
      spec: { autoAssign: name === "free", addresses: addresses.map((address) => `${address}/32`) },
    })),
    { ...object("L2Advertisement", "home"), spec: { ipAddressPools: ["free", "named"] } },
  ];
}

/** The controller and the speakers start only if all their CRDs exist, including those for BGP. */
const plurals = {
  IPAddressPool: "ipaddresspools",
  L2Advertisement: "l2advertisements",
  ServiceL2Status: "servicel2statuses",
  ConfigurationState: "configurationstates",
  BFDProfile: "bfdprofiles",
  BGPAdvertisement: "bgpadvertisements",
  BGPPeer: "bgppeers",
  Community: "communities",
  ServiceBGPStatus: "servicebgpstatuses",
};

function definition(kind: string, plural: string) {
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.metallb.io` },
    spec: {
      group: "metallb.io",
      scope: "Namespaced",
      names: { kind, plural },
      versions: (kind === "BGPPeer" ? ["v1beta2", "v1beta1"] : ["v1beta1"]).map((name, index) => ({
        name,
        served: true,
        storage: index === 0,
        subresources: { status: {} },
        schema: {
          openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
        },
      })),
    },
  };
}

const rule = (group: string, resources: string[], verbs = ["get", "list", "watch"]) => ({
  apiGroups: [group],
  resources,
  verbs,
});
const reports = (...kinds: string[]) =>
  rule(
    "metallb.io",
    kinds.flatMap((kind) => [kind, `${kind}/status`]),
    ["create", "delete", "patch", "update"],
  );

/** RBAC rules, cluster-wide and in MetalLB's namespace. */
const rbacRules = {
  ClusterRole: {
    both: [
      rule("", ["namespaces", "nodes", "services"]),
      rule("", ["events"], ["create", "patch"]),
      rule("metallb.io", Object.values(plurals)),
    ],
    controller: [rule("", ["services/status"], ["update"])],
    speaker: [rule("discovery.k8s.io", ["endpointslices"])],
  },
  Role: {
    both: [rule("", ["configmaps", "pods", "secrets"]), reports(plurals.ConfigurationState)],
    controller: [
      rule("", ["secrets"], ["create"]),
      rule("apps", ["deployments"], ["get"]),
      rule("metallb.io", [`${plurals.IPAddressPool}/status`], ["update"]),
    ],
    speaker: [reports(plurals.ServiceL2Status, plurals.ServiceBGPStatus)],
  },
};

function account(component: Workload) {
  const apiGroup = "rbac.authorization.k8s.io";
  const name = `${namespace}-${component}`;
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: component, namespace } },
    ...Object.entries(rbacRules).flatMap(([kind, rules]) => {
      const apiVersion = `${apiGroup}/v1`;
      const metadata = { name, ...(kind === "Role" && { namespace }) };
      const subjects = [{ kind: "ServiceAccount", name: component, namespace }];
      return [
        { apiVersion, kind, metadata, rules: [...rules.both, ...rules[component]] },
        {
          apiVersion,
          kind: `${kind}Binding`,
          metadata,
          roleRef: { apiGroup, kind, name },
          subjects,
        },
      ];
    }),
  ];
}

/** Otherwise a speaker answers ARP on the pod network too. */
const quietInterfaces = {
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "speaker", namespace },
  data: { "excludel2.yaml": 'announcedInterfacesToExclude: ["^cni", "^flannel", "^veth"]\n' },
};

/** The speakers' common key. The controller generates it, so it is not in the Pulumi state. */
const keySecret = "memberlist";

const label = "app.kubernetes.io/name";
const fromPod = (name: string, fieldPath: string) => ({
  name,
  valueFrom: { fieldRef: { fieldPath } },
});
const podName = fromPod("METALLB_POD_NAME", "metadata.name");
const confined = { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true };
const resources = { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "256Mi" } };
/** Nothing scrapes its metrics, and their port would be open on every node. */
const noMetrics = "--port=0";

function workload(kind: string, name: Workload, away: readonly string[], pod: object) {
  const labels = { [label]: name };
  // Lists the excluded nodes, so that adding a node at home restarts nothing.
  const atHome = { key: "kubernetes.io/hostname", operator: "NotIn", values: away };
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [{ matchExpressions: [atHome] }],
    },
  };
  return {
    apiVersion: "apps/v1",
    kind,
    metadata: { name, namespace },
    spec: {
      ...(kind === "Deployment" && { replicas: 1 }),
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          serviceAccountName: name,
          terminationGracePeriodSeconds: 2,
          ...(away.length > 0 && { affinity: { nodeAffinity } }),
          ...pod,
        },
      },
    },
  };
}

function controller(image: string, away: readonly string[]) {
  return workload("Deployment", "controller", away, {
    priorityClassName: "system-cluster-critical",
    tolerations: [{ key: "node-role.kubernetes.io/control-plane", operator: "Exists" }],
    securityContext: { runAsNonRoot: true, runAsUser: 65534 },
    containers: [
      {
        name: "controller",
        image,
        args: [
          noMetrics,
          "--webhook-mode=disabled",
          "--deployment=controller",
          `--ml-secret-name=${keySecret}`,
        ],
        env: [podName],
        readinessProbe: { httpGet: { path: "/readyz", port: speakerPorts.health } },
        securityContext: { ...confined, capabilities: { drop: ["ALL"] } },
        resources,
      },
    ],
  });
}

function speakers(image: string, away: readonly string[]) {
  return workload("DaemonSet", "speaker", away, {
    priorityClassName: "system-node-critical",
    hostNetwork: true,
    tolerations: [{ operator: "Exists" }],
    containers: [
      {
        name: "speaker",
        image,
        args: [
          noMetrics,
          // kubeadm labels control planes so that they would be skipped, and a small site has no
          // other nodes.
          "--ignore-exclude-lb",
          `--ml-labels=${label}=speaker`,
          `--ml-bindport=${speakerPorts.members}`,
          "--ml-secret-key-path=/etc/memberlist",
        ],
        env: [
          podName,
          fromPod("METALLB_NODE_NAME", "spec.nodeName"),
          fromPod("METALLB_ML_BIND_ADDR", "status.podIP"),
        ],
        readinessProbe: {
          httpGet: { host: "127.0.0.1", path: "/readyz", port: speakerPorts.health },
        },
        securityContext: { ...confined, capabilities: { drop: ["ALL"], add: ["NET_RAW"] } },
        resources,
        volumeMounts: [
          { name: "key", mountPath: "/etc/memberlist", readOnly: true },
          { name: "interfaces", mountPath: "/etc/metallb", readOnly: true },
        ],
      },
    ],
    volumes: [
      { name: "key", secret: { secretName: keySecret } },
      { name: "interfaces", configMap: { name: quietInterfaces.metadata.name } },
    ],
  });
}
