import type { Answer } from "#provider/kind";
import { rows } from "#provider/text";
import { cniFile } from "../network/cni";
import { settled } from "../inputs";
import { kubeconfigs } from "./kubeconfig-files";

/** The static pods of a control plane. */
export const staticPods = [
  "etcd",
  "kube-apiserver",
  "kube-controller-manager",
  "kube-scheduler",
] as const;

/** Their files in the folder `manifests`. */
export const manifests = staticPods.map((name) => `${name}.yaml`);

/**
 * Files that kubeadm creates for the kubelet, in /var/lib/kubelet. They are copied in this order,
 * so a copy of the last one means that all were copied.
 */
export const kubeletFiles = ["config.yaml", "kubeadm-flags.env"] as const;

/**
 * The kubelet reads every file in this folder, in alphabetical order, and the last value of a field
 * counts.
 */
export const kubeletDropIns = "/etc/croft/kubelet.conf.d";

export const kubeletOptionsFile = `${kubeletDropIns}/60-inventory.conf`;

/**
 * On a hardened node, only root may read these: checks 4.1.1 and 4.1.9 of the CIS Kubernetes
 * Benchmark 1.12.
 */
export const strictFiles = ["/etc/systemd/system/kubelet.service", "/var/lib/kubelet/config.yaml"];

/**
 * "as made", or what is wrong: "config.yaml was edited, /etc/kubernetes/manifests/evil.yaml is
 * undeclared".
 */
export function kubeletFilesStatus(facts: Answer["facts"]): string {
  const foreign = rows(facts["foreign_pods"]).map((path) => `${path} is undeclared`);
  return [...rows(facts["kubelet_files"]), ...foreign].join(", ") || settled.kubeletFiles;
}

/**
 * What kubeadm and the kubelet create on a node, the kubelet's unit and the CNI configuration; some
 * hosts lack some.
 */
export const rootOwnedPaths = [
  ...[...kubeconfigs, "super-admin.conf"].map((name) => `/etc/kubernetes/${name}`),
  ...manifests.map((name) => `/etc/kubernetes/manifests/${name}`),
  ...kubeletFiles.map((name) => `/var/lib/kubelet/${name}`),
  "/etc/kubernetes/pki",
  "/var/lib/kubelet/pki",
  "/var/lib/etcd",
  "/etc/systemd/system/kubelet.service",
  cniFile,
];

/** Whoever may write to one of these can add files from which the kubelet starts pods. */
export const rootOwnedFolders = [
  "/var/lib/kubelet",
  "/etc/kubernetes",
  "/etc/kubernetes/manifests",
];

/**
 * "root's alone", or the files whose permissions are too wide. @param facts of `read_permissions`
 */
export function permissionsStatus(...facts: readonly (string | undefined)[]): string {
  return [...new Set(facts.flatMap(rows))].sort().join(", ") || settled.permissions;
}
