import type { ImageReference } from "../inventory/image-reference";

/**
 * Every version that Croft installs or builds with, without a leading "v". An inventory states its
 * own versions of Kubernetes, containerd and Ceph. If they differ from these, the site gets a
 * catalogue with its versions (`versionsOf`), and a fault for each row that is missing from its
 * lock file.
 */
export interface Versions {
  readonly kubernetes: string;
  /**
   * Tags of the images that this Kubernetes version needs beside its own: see `clusterImagesOf`.
   */
  readonly etcdImage: string;
  readonly corednsImage: string;
  readonly pauseImage: string;
  readonly containerd: string;
  readonly criTools: string;
  readonly cniPlugins: string;
  /**
   * The flannel CNI plugin. Its Go module is not served at any version, so a lab that builds it
   * uses the plugin's last version in containernetworking/plugins v0.9.1 instead; the lock row's
   * source says so.
   */
  readonly flannelCni: string;
  readonly flannel: string;
  readonly ceph: string;
  readonly visits: string;
  /** Images of the containers of a site's releases. @default absent: none */
  readonly images?: readonly ImageReference[];
  readonly traefik: string;
  /** components/addons/web/dns-providers.ts lists the providers of this version. */
  readonly lego: string;
  readonly metallb: string;
  readonly metricsServer: string;
  readonly kubeNetworkPolicies: string;
  readonly localPathProvisioner: string;
  /** Also that of vlagent. */
  readonly victoriaLogs: string;
  readonly buildkit: string;
}

/**
 * The images that kubeadm names beside those of its own version, by minor version of Kubernetes.
 * They are compiled into kubeadm: with another tag, a node would pull an image without a locked
 * digest. 1.34 is left out: its patch releases differ in them.
 * @see cmd/kubeadm/app/constants/constants.go of Kubernetes: DefaultEtcdVersion, CoreDNSVersion,
 * PauseVersion
 */
export const kubeadmImages: Readonly<
  Record<string, Pick<Versions, "etcdImage" | "corednsImage" | "pauseImage">>
> = {
  "1.35": { etcdImage: "3.6.6-0", corednsImage: "1.13.1", pauseImage: "3.10.1" },
  "1.36": { etcdImage: "3.6.8-0", corednsImage: "1.14.2", pauseImage: "3.10.2" },
  "1.37": { etcdImage: "3.7.0-0", corednsImage: "1.14.6", pauseImage: "3.10.2" },
};

/**
 * etcd's tag from a certain patch release of Kubernetes on. kubeadm 1.36 names 3.6.8 by itself, but
 * only 3.6.11 and later can be upgraded to 3.7, which comes with Kubernetes 1.37. Clusters on
 * earlier patch releases keep what they have.
 * @see etcd.io, "Upgrade etcd from v3.6 to v3.7", section "Update 3.6"
 */
export const ownEtcd = { minor: 36, since: 8, image: "3.6.16-0" } as const;

/** etcd's tag if it is not the one that kubeadm names. @param version "v1.36.8" or "1.36.8" */
export function ownEtcdOf(version: string): string | undefined {
  const [, minor, patch] = version.split(".").map(Number) as [number, number, number];
  return minor === ownEtcd.minor && patch >= ownEtcd.since ? ownEtcd.image : undefined;
}

/**
 * Tags of the images that a cluster needs beside those of Kubernetes' own version.
 * @param version "v1.36.8" or "1.36.8"
 * @returns undefined for a minor version whose images are not known
 */
export function clusterImagesOf(version: string) {
  const minor = version.replace(/^v/, "").split(".", 2).join(".");
  const named = kubeadmImages[minor];
  return named && { ...named, etcdImage: ownEtcdOf(version) ?? named.etcdImage };
}

export const versions: Versions = {
  kubernetes: "1.36.8",
  ...clusterImagesOf("1.36.8")!,
  containerd: "2.2.0",
  criTools: "1.36.0",
  cniPlugins: "1.8.0",
  flannelCni: "1.6.2-flannel1",
  flannel: "0.26.7",
  ceph: "20.2.6",
  visits: "0.1.1",
  traefik: "3.7.23",
  lego: "5.6.0",
  metallb: "0.16.2",
  metricsServer: "0.8.1",
  kubeNetworkPolicies: "0.8.0",
  localPathProvisioner: "0.0.37",
  victoriaLogs: "1.52.0",
  buildkit: "0.34.2",
};

/**
 * The start page's web server, since Traefik serves no files. It is locked like the image of a
 * release.
 */
export const startPageImage: ImageReference = {
  repository: "docker.io/library/busybox",
  tag: "1.37.0",
};

/**
 * Pulumi's plugins that are to be newer than their npm packages. These patch releases reject the
 * compromised CAs of CVE-2026-111943.
 */
export const pluginVersions: Readonly<Record<string, string>> = {
  kubernetes: "4.34.3",
  tls: "5.6.3",
};

/** Binaries for the workstation, which never reach a host. */
export const workstationVersions = {
  pulumi: "3.284.0",
  /** Last release whose Go module still contains the language host. It works with newer SDKs. */
  pulumiLanguageNodejs: "3.68.0",
  helm: "3.20.2",
  registry: "3.0.0",
  crane: "0.20.6",
} as const;
