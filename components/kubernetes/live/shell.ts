import { apiPort } from "#inventory/api-port";
import { kubeletCertificate } from "./node/certificates";
import { cniFile, subnetFile } from "./network/cni";
import { kubeconfigs } from "./node/kubeconfig-files";
import {
  kubeletFiles,
  kubeletOptionsFile,
  manifests,
  rootOwnedFolders,
  rootOwnedPaths,
  strictFiles,
} from "./node/node-files";
import { binaryFolders, binaries } from "./node/binaries";

/** Constants of the shell functions in this folder, for every script that includes some. */
export const nodeConstants = {
  API_PORT: apiPort,
  CNI_FILE: cniFile,
  KUBECONFIGS: kubeconfigs,
  KUBELET_CERTIFICATE: kubeletCertificate,
  KUBELET_FILES: kubeletFiles,
  KUBELET_OPTIONS_FILE: kubeletOptionsFile,
  MANIFESTS: manifests,
  PROGRAMS: binaries,
  PROGRAM_FOLDERS: binaryFolders,
  ROOT_OWNED_FOLDERS: rootOwnedFolders,
  ROOT_OWNED_PATHS: rootOwnedPaths,
  STRICT_FILES: strictFiles,
  SUBNET_FILE: subnetFile,
};
