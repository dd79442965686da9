import { taggedImage } from "../inventory/image-reference";
import { architectures } from "../inventory/schema/host";
import type { Architecture } from "../inventory/site";
import { versions as pinned, type Versions } from "./versions";

/** What hosts download: one executable file, a tar archive of several, or a container image. */
export type ArtifactKind = "binary" | "archive" | "image";

/** One thing that hosts download, for one architecture. */
export interface ArtifactRow {
  readonly name: string;
  /** Without a leading "v"; for the image of a release, its tag as it is. */
  readonly version: string;
  readonly architecture: Architecture;
  readonly kind: ArtifactKind;
  /** Upstream URL; for an image, its full reference: "registry.k8s.io/pause:3.10.2". */
  readonly source: string;
  /**
   * URL at which upstream publishes the SHA-256, alone or as a line of a list.
   * @default absent: none is published
   */
  readonly checksum?: string;
  /**
   * Not published, so its hash cannot be fetched from upstream. @default absent: it is published
   */
  readonly unpublished?: true;
}

const github = "https://github.com";

type Draft = Omit<ArtifactRow, "architecture">;

function files(v: Versions, arch: Architecture): Draft[] {
  const kubernetes = (name: string): Draft => {
    const source = `https://dl.k8s.io/release/v${v.kubernetes}/bin/linux/${arch}/${name}`;
    return { name, version: v.kubernetes, kind: "binary", source, checksum: `${source}.sha256` };
  };
  const release = (name: string, version: string, url: string, suffix: string): Draft => {
    const source = `${github}/${url}`;
    return { name, version, kind: "archive", source, checksum: `${source}${suffix}` };
  };
  const { containerd, criTools, cniPlugins, flannelCni, ceph } = v;
  return [
    kubernetes("kubeadm"),
    kubernetes("kubelet"),
    kubernetes("kubectl"),
    release(
      "containerd",
      containerd,
      `containerd/containerd/releases/download/v${containerd}/containerd-${containerd}-linux-${arch}.tar.gz`,
      ".sha256sum",
    ),
    release(
      "crictl",
      criTools,
      `kubernetes-sigs/cri-tools/releases/download/v${criTools}/crictl-v${criTools}-linux-${arch}.tar.gz`,
      ".sha256",
    ),
    release(
      "cni-plugins",
      cniPlugins,
      `containernetworking/plugins/releases/download/v${cniPlugins}/cni-plugins-linux-${arch}-v${cniPlugins}.tgz`,
      ".sha256",
    ),
    {
      name: "flannel-cni",
      version: flannelCni,
      kind: "binary",
      source: `${github}/flannel-io/cni-plugin/releases/download/v${flannelCni}/flannel-${arch}`,
    },
    {
      name: "lego",
      version: v.lego,
      kind: "archive",
      source: `${github}/go-acme/lego/releases/download/v${v.lego}/lego_v${v.lego}_linux_${arch}.tar.gz`,
      checksum: `${github}/go-acme/lego/releases/download/v${v.lego}/lego_${v.lego}_checksums.txt`,
    },
    ...["victoria-logs", "vlutils"].map((name): Draft => {
      const file = `${github}/VictoriaMetrics/VictoriaLogs/releases/download/v${v.victoriaLogs}/${name}-linux-${arch}-v${v.victoriaLogs}`;
      const [source, checksum] = [`${file}.tar.gz`, `${file}_checksums.txt`];
      return { name, version: v.victoriaLogs, kind: "archive", source, checksum };
    }),
    {
      name: "buildkit",
      version: v.buildkit,
      kind: "archive",
      source: `${github}/moby/buildkit/releases/download/v${v.buildkit}/buildkit-v${v.buildkit}.linux-${arch}.tar.gz`,
    },
    {
      name: "cephadm",
      version: ceph,
      kind: "binary",
      source: `https://download.ceph.com/rpm-${ceph}/el9/noarch/cephadm`,
    },
  ];
}

function images(v: Versions): Draft[] {
  const image = (name: string, version: string, source: string): Draft => ({
    name,
    version,
    kind: "image",
    source,
  });
  const kubernetes = [
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
    "kube-proxy",
  ].map((name) => image(name, v.kubernetes, `registry.k8s.io/${name}:v${v.kubernetes}`));
  return [
    ...kubernetes,
    image("etcd", v.etcdImage, `registry.k8s.io/etcd:${v.etcdImage}`),
    image("coredns", v.corednsImage, `registry.k8s.io/coredns/coredns:v${v.corednsImage}`),
    image("pause", v.pauseImage, `registry.k8s.io/pause:${v.pauseImage}`),
    image("flannel", v.flannel, `ghcr.io/flannel-io/flannel:v${v.flannel}`),
    image("ceph", v.ceph, `quay.io/ceph/ceph:v${v.ceph}`),
    image("metallb-controller", v.metallb, `quay.io/metallb/controller:v${v.metallb}`),
    image("metallb-speaker", v.metallb, `quay.io/metallb/speaker:v${v.metallb}`),
    image(
      "metrics-server",
      v.metricsServer,
      `registry.k8s.io/metrics-server/metrics-server:v${v.metricsServer}`,
    ),
    image(
      "kube-network-policies",
      v.kubeNetworkPolicies,
      `registry.k8s.io/networking/kube-network-policies:v${v.kubeNetworkPolicies}`,
    ),
    image("vlagent", v.victoriaLogs, `docker.io/victoriametrics/vlagent:v${v.victoriaLogs}`),
    image("traefik", v.traefik, `docker.io/library/traefik:v${v.traefik}`),
    image(
      "local-path-provisioner",
      v.localPathProvisioner,
      `docker.io/rancher/local-path-provisioner:v${v.localPathProvisioner}`,
    ),
    // Croft's own image is published nowhere, so a site needs a registry that holds it, for example
    // the mirror. No public registry can have a name that ends in .internal.
    { ...image("visits", v.visits, `croft.internal/visits:${v.visits}`), unpublished: true },
  ];
}

/**
 * The images of releases, named by their repository. One that has a row already, or a digest in the
 * inventory, needs none.
 */
function releaseImages(v: Versions): Draft[] {
  const known = new Set(images(v).map(({ source }) => source));
  return (v.images ?? []).flatMap((image): Draft[] => {
    const source = taggedImage(image);
    if (image.sha256 !== undefined || known.has(source)) return [];
    known.add(source);
    return [{ name: image.repository, version: image.tag, kind: "image", source }];
  });
}

/** Last part of a row's source: the file's name upstream. */
export function fileName({ source }: Pick<ArtifactRow, "source">): string {
  return source.slice(source.lastIndexOf("/") + 1);
}

/** Everything that hosts download, for each architecture. Images and files never share a name. */
export function catalogue(v: Versions = pinned): readonly ArtifactRow[] {
  return architectures.flatMap((architecture) =>
    [...files(v, architecture), ...images(v), ...releaseImages(v)].map((draft) => ({
      ...draft,
      architecture,
    })),
  );
}
