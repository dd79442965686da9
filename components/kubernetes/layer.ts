import { apiPort } from "../../inventory/api-port";
import { isNode, type Site } from "../../inventory/site";
import { ports } from "../common/metrics-ports";
import type { Demand } from "../host/capacity";
import { forwardingOf, isIpv6 } from "../host/forwarding";
import type { Layer, PreparationOf } from "../layer";
import { clusterArtifactFaults } from "./artifacts";
import { clusterTopic } from "./health/cluster";
import { evictionsTopic } from "./health/evictions";
import { leastFreeGibibytes } from "./render-kubeadm";
import { kubernetesSection } from "./schema";
import { kubernetesFindings, kubernetesListeners, kubernetesNetworks } from "./validate";

/**
 * What containerd, the kubelet, kube-proxy and kubeadm's preflight checks need on a node. The
 * kubelet reaches logind by D-Bus.
 */
const packages = ["conntrack", "dbus", "ebtables", "ethtool", "iptables", "kmod", "runc", "socat"];

/**
 * kubeadm's minimum, 1700 MB, is for the whole machine. A Raspberry Pi 4 with 2 GB reports 1845
 * MiB.
 */
const controlPlaneMiB = 1700 - 256;
const workerMiB = 512;

const kubeProxyHealthPort = 10256;

/**
 * What a host with these roles needs to become a node. kubeadm refuses a control plane with one
 * CPU. The binaries and images must leave the space below which the kubelet evicts pods;
 * docs/developers/benchmarks.md has their size.
 */
function nodeDemand(roles: readonly string[]): Demand {
  if (roles.includes("control-plane")) return { cpus: 2, freeGiB: leastFreeGibibytes + 3 };
  return { cpus: 1, freeGiB: roles.includes("worker") ? leastFreeGibibytes + 2 : 0 };
}

/**
 * Many hosts have IPv6 disabled. kube-proxy would not start there, and pods would get no address.
 */
const ipv6 = {
  "net.ipv6.conf.all.disable_ipv6": "0",
  "net.ipv6.conf.default.disable_ipv6": "0",
} as const;

/**
 * A wired profile that matches every interface, as Raspberry Pi Imager can leave one, would
 * otherwise go to a pod instead of the real port.
 * @see NetworkManager.conf(5), "keyfile section"
 */
const unmanagedInterfaces = `[keyfile]
unmanaged-devices+=interface-name:veth*;interface-name:cni0;interface-name:flannel*
`;

const prepareKubernetes: PreparationOf = (site, host) =>
  isNode(host)
    ? {
        // Python runs the lifecycle of releases, and its watchdog.
        packages: [...packages, "python3"],
        memoryMiB:
          (host.roles.includes("control-plane") ? controlPlaneMiB : 0) +
          (host.roles.includes("worker") ? workerMiB : 0),
        ...nodeDemand(host.roles),
        privatePorts: [
          ...(host.roles.includes("control-plane") ? [apiPort] : []),
          ports.kubelet,
          kubeProxyHealthPort,
        ],
        modules: ["br_netfilter", "overlay"],
        parameters: parametersOf(site),
        files: { "/etc/NetworkManager/conf.d/zz-croft-pods.conf": unmanagedInterfaces },
      }
    : {};

function parametersOf({ kubernetes }: Site): Record<string, string> {
  const { podNetwork } = kubernetes ?? {};
  return {
    // Without these, traffic between pods on the same bridge bypasses the iptables rules of
    // services.
    "net.bridge.bridge-nf-call-ip6tables": "1",
    "net.bridge.bridge-nf-call-iptables": "1",
    // Services may have IPv4 addresses even where pods have none.
    ...forwardingOf("0.0.0.0/0"),
    ...(podNetwork !== undefined && isIpv6(podNetwork)
      ? { ...forwardingOf(podNetwork), ...ipv6 }
      : {}),
  };
}

export const kubernetesLayer: Layer = {
  section: kubernetesSection,
  findings: kubernetesFindings,
  networks: kubernetesNetworks,
  listeners: kubernetesListeners,
  preparation: prepareKubernetes,
  downloadFaults: clusterArtifactFaults,
  health: { cluster: clusterTopic },
  status: { cluster: evictionsTopic },
};
