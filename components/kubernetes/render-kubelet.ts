import { stringify } from "yaml";
import { shellFile } from "../../provider/shell-file";
import { sha256 } from "../../provider/text";
import { kubeletDropIns } from "./live/node/node-files";
import type { ClusterPlan, NodePlan } from "./plan";
import { podResolvConf, podResolverScript, podResolverTriggers } from "./render-pod-resolver";

const raiseLimitScript = "/usr/local/lib/croft/raise-limit.sh";

/**
 * All of root's processes share these, and a dozen pods take a quarter of Linux's 128 instances. A
 * file in sysctl.d could only set them, and would lower an owner's value, or the kernel's own on a
 * machine with much memory.
 */
const inotifyMinimums = { max_user_instances: 8192, max_user_watches: 524_288 };

/** For the platform's pods, after all other pods. The API server always uses it up. */
const criticalPodsSeconds = 15;
/** So that a pod's own grace period ends before the kubelet stops waiting for it. */
const marginSeconds = 10;

const shutdownSeconds = (stopSeconds: number) => stopSeconds + marginSeconds + criticalPodsSeconds;

const header = { apiVersion: "kubelet.config.k8s.io/v1beta1", kind: "KubeletConfiguration" };

/**
 * Settings that override kubeadm's. They are a drop-in because kubeadm rewrites the main file only
 * when a node joins or upgrades.
 * @see kubernetes.io, "Node Shutdowns" and "Set Kubelet Parameters Via A Configuration File"
 */
function renderDropIn(stopSeconds: number, reservedMiB: number): string {
  return stringify({
    ...header,
    shutdownGracePeriod: `${shutdownSeconds(stopSeconds)}s`,
    shutdownGracePeriodCriticalPods: `${criticalPodsSeconds}s`,
    resolvConf: podResolvConf,
    systemReserved: { memory: `${reservedMiB}Mi` },
  });
}

/**
 * The drop-in with the owner's options; "" if there are none. The kubelet parses YAML 1.1, in which
 * `on` is a boolean.
 */
export function renderKubeletOptions({ kubeletConfig }: ClusterPlan): string {
  if (Object.keys(kubeletConfig).length === 0) return "";
  return stringify(
    { ...header, ...kubeletConfig },
    { version: "1.1", lineWidth: 0, sortMapEntries: true },
  );
}

/**
 * What the kubelet reads besides kubeadm's files, by path.
 * @param stopSeconds how long a shutdown waits for the node's pods
 * @param reservedMiB memory that they may not use
 */
export function renderKubeletFiles(
  stopSeconds: number,
  reservedMiB: number,
): Record<string, string> {
  return {
    [`${kubeletDropIns}/50-croft.conf`]: renderDropIn(stopSeconds, reservedMiB),
    // The last name in alphabetical order wins. unattended-upgrades-logind-maxdelay.conf sets 30
    // seconds and beats the kubelet's own 99-kubelet.conf, after which the kubelet disables
    // graceful node shutdown. The kubelet makes logind reload this.
    "/etc/systemd/logind.conf.d/zz-croft-kubelet.conf": `[Login]\nInhibitDelayMaxSec=${shutdownSeconds(stopSeconds)}\n`,
    [raiseLimitScript]: shellFile(__dirname, "raise-limit.sh"),
  };
}

/**
 * kubelet.service: upstream's unit and kubeadm's drop-in in one. The node's address is its mesh
 * address, which does not change with the local network. The kubelet requests its shutdown
 * inhibitor from logind only once, when it starts.
 *
 * @param stopSeconds as for {@link renderKubeletFiles}
 * @see kubernetes/release
 * cmd/krel/templates/latest/{kubelet/kubelet.service,kubeadm/10-kubeadm.conf}
 */
export function renderKubeletUnit({ address, reservedMiB }: NodePlan, stopSeconds: number): string {
  const raiseLimits = Object.entries(inotifyMinimums).map(
    ([name, least]) =>
      `ExecStartPre=-/bin/sh ${raiseLimitScript} /proc/sys/fs/inotify/${name} ${least}`,
  );
  return `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target systemd-logind.service ${podResolverTriggers.join(" ")}
After=network-online.target containerd.service systemd-logind.service

[Service]
# Restarts the kubelet when ${kubeletDropIns} changes: ${sha256(renderDropIn(stopSeconds, reservedMiB)).slice(0, 16)}
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml --config-dir=${kubeletDropIns}"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStartPre=/bin/sh ${podResolverScript}
${raiseLimits.join("\n")}
ExecStart=/usr/local/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS --node-ip=${address}
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`;
}
