import type { Answer } from "../../../../provider/kind";
import { rows } from "../../../../provider/text";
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
 * Files that kubeadm creates for the kubelet, in /var/lib/kubelet. They are copied in this order, so a copy of the last
 * one means that all were copied.
 */
export const kubeletFiles = ["config.yaml", "kubeadm-flags.env"] as const;

/** "as made", or what is wrong: "config.yaml was edited, /etc/kubernetes/manifests/evil.yaml is undeclared". */
export function kubeletFilesStatus(facts: Answer["facts"]): string {
  const foreign = rows(facts["foreign_pods"]).map((path) => `${path} is undeclared`);
  return [...rows(facts["kubelet_files"]), ...foreign].join(", ") || settled.kubeletFiles;
}

/** What kubeadm and the kubelet create on a node, the kubelet's unit and the CNI configuration; some hosts lack some. */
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

/** "root's alone", or the files whose permissions are too wide. @param fact of `read_permissions` */
export function permissionsStatus(fact = ""): string {
  return fact.trim() === "" ? settled.permissions : fact.trim().split("\n").sort().join(", ");
}
