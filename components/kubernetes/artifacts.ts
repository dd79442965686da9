import { type ArtifactSources, foundArtifact } from "../../artifacts/resolve";
import type { Architecture, Host, Site } from "../../inventory/site";
import type { Download } from "../../provider/kinds/artifact/resource";
import { binaryFolder, binaries } from "./live/node/binaries";
import { layerArtifactFaults } from "../common/artifact-faults";
import type { ComponentFault } from "../common/refuse";
import { clusterHosts } from "./plan";

/**
 * Where each artifact goes. `strip`: leading path components to drop from an archive, or -1 for a
 * single file.
 */
const runtimeFiles = { containerd: { path: "/usr/local", strip: 0 } };
const nodeFiles = {
  crictl: { path: "/usr/local/bin", strip: 0 },
  "cni-plugins": { path: "/opt/cni/bin", strip: 0 },
  "flannel-cni": { path: "/opt/cni/bin/flannel", strip: -1 },
};

/** Images of the pods on every node, and the additional ones of a control plane. */
const nodeImages = ["kube-proxy", "coredns", "flannel", "pause"];
const controlPlaneImages = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"];

const imagesOf = ({ roles }: Host) =>
  roles.includes("control-plane") ? [...nodeImages, ...controlPlaneImages] : nodeImages;

/**
 * Each version has its own folder, so a node can switch to it when its turn in the upgrade comes.
 */
function binaryFiles(version: string) {
  const folder = binaryFolder(version);
  return Object.fromEntries(
    binaries.map((binary) => [binary, { path: `${folder}/${binary}`, strip: -1 }]),
  );
}

/** A set of downloads, and the version of its main artifact. */
export interface ArtifactSet {
  readonly version: string;
  readonly downloads: readonly Download[];
}

/** None for a site without a cluster. */
export function clusterArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  const { kubernetes } = site;
  if (kubernetes === undefined) return [];
  const files = Object.keys({ ...runtimeFiles, ...nodeFiles });
  return layerArtifactFaults(
    sources,
    clusterHosts(site),
    (host) => [...files, ...binaries, ...imagesOf(host)],
    { path: "kubernetes.version", version: kubernetes.version, artifact: "kubelet" },
  );
}

/** containerd. The set has containerd's version. */
export function runtimeArtifacts(sources: ArtifactSources, host: Host): ArtifactSet {
  return setOf(sources, host.architecture, runtimeFiles, "containerd");
}

/** crictl and the CNI plugins. The set has crictl's version. */
export function nodeArtifacts(sources: ArtifactSources, host: Host): ArtifactSet {
  return setOf(sources, host.architecture, nodeFiles, "crictl");
}

/** @param version "v1.36.2" */
export function binaryArtifacts(
  sources: ArtifactSources,
  host: Host,
  version: string,
): ArtifactSet {
  return setOf(sources, host.architecture, binaryFiles(version), "kubelet");
}

/** Digests of the images that the cluster's own pods on a host use, by full reference. */
export function imageDigests(sources: ArtifactSources, host: Host): Record<string, string> {
  return Object.fromEntries(
    imagesOf(host).map((name) => {
      const { url, sha256 } = foundArtifact(sources, name, host.architecture);
      return [url, sha256];
    }),
  );
}

/** Full reference of an image, the same on every site. */
export function imageReference(sources: ArtifactSources, name: string, host: Host): string {
  return foundArtifact(sources, name, host.architecture).url;
}

function setOf(
  sources: ArtifactSources,
  architecture: Architecture,
  files: Readonly<Record<string, { readonly path: string; readonly strip: number }>>,
  main: string,
): ArtifactSet {
  const downloads = Object.entries(files).map(([name, place]) => {
    const { url, sha256 } = foundArtifact(sources, name, architecture);
    return { url, sha256, mode: "0755", ...place };
  });
  return { version: foundArtifact(sources, main, architecture).version, downloads };
}
