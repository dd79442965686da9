import { settled } from "../inputs";

/** The binaries of one version that a node runs; a host may have several versions installed. */
export const binaries = ["kubeadm", "kubectl", "kubelet"] as const;

export const binaryFolders = "/usr/local/lib/croft/kubernetes";

/**
 * Folder of a version's binaries. None of them runs before the node itself switches to that
 * version.
 */
export function binaryFolder(version: string): string {
  return `${binaryFolders}/${version}`;
}

/** "in place", or which commands are not those of the version. @param found the fact `programs` */
export function binaryStatus(found: string, version: string): string {
  const lines = found.split("\n");
  const mismatched = binaries.filter(
    (binary, n) => lines[n] !== `${binaryFolder(version)}/${binary}`,
  );
  return mismatched.length === 0 ? settled.programs : `not ${version}: ${mismatched.join(", ")}`;
}
