import { stringify } from "yaml";
import { ownEtcdOf } from "../../artifacts/versions";
import { apiPort } from "../../inventory/api-port";
import { apiServerFlags, auditVolume, type Flags, noProfiling } from "./hardening";
import { validityDays } from "./live/node/certificates";
import type { ClusterPlan, NodePlan } from "./plan";
import { evictionMiB } from "./reserved-memory";

/**
 * etcd's heartbeat interval and election timeout, in milliseconds.
 * With etcd's defaults (100 and 1000), a host that writes to an SD card, or is busy for a second,
 * loses its leadership. No API server answers during an election.
 * @see etcd.io, "Tuning"
 */
const etcdTiming = { "heartbeat-interval": "500", "election-timeout": "5000" } as const;

/**
 * kubeadm's configuration for one control plane: the cluster's settings, the same on all of them,
 * and the node's own.
 *
 * @see kubernetes.io, kubeadm Configuration (v1beta4), Kubelet Configuration (v1beta1), kube-proxy
 * Configuration (v1alpha1)
 */
export function renderKubeadm(plan: ClusterPlan, node: NodePlan): string {
  return [initialisation(node), cluster(plan), kubelet, kubeProxy(plan)]
    .map((document) => stringify(document, { lineWidth: 0, compat: "yaml-1.1" }))
    .join("---\n");
}

function initialisation(node: NodePlan) {
  return {
    apiVersion: "kubeadm.k8s.io/v1beta4",
    kind: "InitConfiguration",
    // kubeadm always creates a token. Those that hosts join with are created when they join.
    bootstrapTokens: [{ ttl: "1m0s" }],
    localAPIEndpoint: { advertiseAddress: node.address, bindPort: apiPort },
    nodeRegistration: {
      name: node.name,
      criSocket: "unix:///run/containerd/containerd.sock",
      // The ControlPlane resource manages taints from the start: kubeadm's default taint would have
      // to be removed again.
      taints: [],
    },
  };
}

function cluster(plan: ClusterPlan) {
  const { hardened } = plan;
  const imageTag = ownEtcdOf(plan.version);
  return {
    apiVersion: "kubeadm.k8s.io/v1beta4",
    kind: "ClusterConfiguration",
    clusterName: plan.name,
    kubernetesVersion: plan.version,
    controlPlaneEndpoint: plan.endpoint,
    // The same algorithm as the CAs' keys.
    encryptionAlgorithm: "ECDSA-P256",
    certificateValidityPeriod: `${validityDays * 24}h`,
    networking: {
      dnsDomain: "cluster.local",
      podSubnet: plan.podNetwork,
      serviceSubnet: plan.serviceNetwork,
    },
    apiServer: {
      certSANs: plan.certificateNames,
      extraArgs: extraArgs({ ...apiServerFlags(hardened), ...plan.apiServerArgs }),
      ...(hardened && { extraVolumes: [auditVolume] }),
    },
    ...(hardened && {
      controllerManager: { extraArgs: extraArgs(noProfiling) },
      scheduler: { extraArgs: extraArgs(noProfiling) },
    }),
    etcd: {
      local: {
        ...(imageTag === undefined ? {} : { imageTag }),
        extraArgs: extraArgs(etcdTiming),
      },
    },
  };
}

const extraArgs = (flags: Flags) => Object.entries(flags).map(([name, value]) => ({ name, value }));

/** With less free disk space, the kubelet evicts pods. */
export const leastFreeGibibytes = 4;

const kubelet = {
  apiVersion: "kubelet.config.k8s.io/v1beta1",
  kind: "KubeletConfiguration",
  // Hosts that have booted with cgroup version 1 still work.
  failCgroupV1: false,
  // Upstream's thresholds (10 and 15 per cent) are hundreds of gigabytes on a large disk that also
  // holds other data.
  evictionHard: {
    "imagefs.available": `${leastFreeGibibytes}Gi`,
    "memory.available": `${evictionMiB}Mi`,
    "nodefs.available": `${leastFreeGibibytes}Gi`,
    "nodefs.inodesFree": "5%",
  },
};

function kubeProxy(plan: ClusterPlan) {
  return {
    apiVersion: "kubeproxy.config.k8s.io/v1alpha1",
    kind: "KubeProxyConfiguration",
    clusterCIDR: plan.podNetwork,
    // Keep the size of the kernel's conntrack table: it is the host's setting, and not every host
    // lets a pod change it.
    conntrack: { maxPerCore: 0 },
  };
}
