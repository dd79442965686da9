import { settled } from "../inputs";

/** The programs of one version that a node runs; a host may have several versions installed. */
export const programs = ["kubeadm", "kubectl", "kubelet"] as const;

export const binaryFolders = "/usr/local/lib/croft/kubernetes";

/** Folder of a version's programs. None of them runs before the node itself switches to that version. */
export function binaryFolder(version: string): string {
  return `${binaryFolders}/${version}`;
}

/** "in place", or which commands are not those of the version. @param found the fact `programs` */
export function binaryStanding(found: string, version: string): string {
  const lines = found.split("\n");
  const astray = programs.filter(
    (program, n) => lines[n] !== `${binaryFolder(version)}/${program}`,
  );
  return astray.length === 0 ? settled.programs : `not ${version}: ${astray.join(", ")}`;
}
