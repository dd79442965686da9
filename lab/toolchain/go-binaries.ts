import { versions, workstationVersions } from "../../artifacts/versions";
import { conformance, type GoBinary, kubernetes, modules, pinned, simple } from "./go-recipe";

const kubernetesNames = [
  "kubectl",
  "kubeadm",
  "kubelet",
  "kube-apiserver",
  "kube-controller-manager",
  "kube-scheduler",
  "kube-proxy",
];

const cniPackages = [
  ...["bridge", "loopback", "host-device", "ipvlan", "macvlan", "ptp", "vlan", "dummy", "tap"].map(
    (p) => `main/${p}`,
  ),
  ...["host-local", "static", "dhcp"].map((p) => `ipam/${p}`),
  ...["portmap", "firewall", "bandwidth", "sbr", "tuning", "vrf"].map((p) => `meta/${p}`),
].map((p) => `github.com/containernetworking/plugins/plugins/${p}`);

const containerdModule = "github.com/containerd/containerd/v2";

/**
 * 2.3.9 has no pinned build, since its new dependency github.com/containerd/callscreen was
 * unavailable. A lab that cannot download it runs 2.3.8, as the binary's version and the lock
 * file's `source` say.
 */
function containerd(wanted: string): GoBinary {
  const version = wanted === "2.3.9" ? "2.3.8" : wanted;
  return {
    name: "containerd",
    version,
    module: `${modules}/${pinned("containerd", version)}`,
    packages: ["containerd", "containerd-shim-runc-v2", "ctr"].map(
      (name) => `${containerdModule}/cmd/${name}`,
    ),
    stamps: { [`${containerdModule}/version.Version`]: `v${version}` },
    origin: `${containerdModule}@v${version}`,
  };
}

/** What the lab can build in several versions. */
const versioned: Readonly<Record<string, (version: string) => GoBinary>> = {
  ...Object.fromEntries(
    kubernetesNames.map((name) => [name, (version: string) => kubernetes(name, version)]),
  ),
  containerd,
  etcd: (version) => simple("etcd", version, pinned("etcd", version), "go.etcd.io/etcd/server/v3"),
  etcdctl: (version) =>
    simple("etcdctl", version, pinned("etcd", version), "go.etcd.io/etcd/etcdctl/v3"),
  coredns: (version) =>
    simple("coredns", version, pinned("coredns", version), "github.com/coredns/coredns"),
};

const list: readonly GoBinary[] = [
  // The module of the release that users download is not served, so a lab that cannot download it
  // runs this one.
  simple(
    "pulumi",
    "3.259.0",
    "pulumi",
    "github.com/pulumi/pulumi/pkg/v3",
    "/cmd/pulumi",
    "github.com/pulumi/pulumi/sdk/v3/go/common/version.Version",
  ),
  simple(
    "pulumi-language-nodejs",
    workstationVersions.pulumiLanguageNodejs,
    "pulumi-language-nodejs",
    "github.com/pulumi/pulumi/sdk/v3",
    "/nodejs/cmd/pulumi-language-nodejs",
    "github.com/pulumi/pulumi/sdk/v3/go/common/version.Version",
  ),
  simple(
    "helm",
    workstationVersions.helm,
    "helm",
    "helm.sh/helm/v3",
    "/cmd/helm",
    "helm.sh/helm/v3/internal/version.version",
  ),
  simple(
    "crictl",
    versions.criTools,
    "cri-tools",
    "sigs.k8s.io/cri-tools",
    "/cmd/crictl",
    "sigs.k8s.io/cri-tools/pkg/version.Version",
  ),
  {
    name: "cni-plugins",
    version: versions.cniPlugins,
    module: `${modules}/cni-plugins`,
    packages: cniPackages,
    stamps: {
      "github.com/containernetworking/plugins/pkg/utils/buildversion.BuildVersion": `v${versions.cniPlugins}`,
    },
    origin: `github.com/containernetworking/plugins@v${versions.cniPlugins}`,
  },
  // Stands in for the plugin's own project, which cannot be fetched as a Go module at any version.
  simple(
    "flannel-cni",
    "0.9.1",
    "flannel-cni",
    "github.com/containernetworking/plugins",
    "/plugins/meta/flannel",
  ),
  {
    ...simple(
      "flanneld",
      versions.flannel,
      "flannel",
      "github.com/flannel-io/flannel",
      "",
      "github.com/flannel-io/flannel/pkg/version.Version",
    ),
    // Its UDP backend is written in C and is always compiled in, on amd64 only.
    cgo: true,
  },
  {
    ...simple(
      "registry",
      workstationVersions.registry,
      "distribution",
      "github.com/distribution/distribution/v3",
      "",
      "github.com/distribution/distribution/v3/version.version",
    ),
    packages: ["."],
  },
  simple(
    "crane",
    workstationVersions.crane,
    "crane",
    "github.com/google/go-containerregistry",
    "/cmd/crane",
  ),
  // For arm64, which conda-forge lacks. Later patch releases need a newer Go than the other
  // modules.
  simple(
    "traefik",
    "3.7.16",
    "traefik",
    "github.com/traefik/traefik/v3",
    "/cmd/traefik",
    "github.com/traefik/traefik/v3/pkg/version.Version",
  ),
  simple("lego", versions.lego, "lego", "github.com/go-acme/lego/v5"),
  ...["controller", "speaker"].map((name) =>
    simple(`metallb-${name}`, versions.metallb, "metallb", "go.universe.tf/metallb", `/${name}`),
  ),
  simple(
    "metrics-server",
    versions.metricsServer,
    "metrics-server",
    "sigs.k8s.io/metrics-server",
    "/cmd/metrics-server",
    "k8s.io/client-go/pkg/version.gitVersion",
  ),
  simple(
    "kube-network-policies",
    versions.kubeNetworkPolicies,
    "kube-network-policies",
    "sigs.k8s.io/kube-network-policies",
    "/cmd",
  ),
  // The module of the release that hosts download is not served, so these are built from a later
  // tag of the same series.
  ...["victoria-logs", "vlagent"].map((name) =>
    simple(
      `${name}-prod`,
      "1.52.2",
      "victoria-logs",
      "github.com/VictoriaMetrics/VictoriaLogs",
      `/app/${name}`,
    ),
  ),
  {
    ...simple(
      "buildkit",
      versions.buildkit,
      "buildkit",
      "github.com/moby/buildkit",
      "",
      "github.com/moby/buildkit/version.Version",
    ),
    packages: ["buildctl", "buildkitd"].map((p) => `github.com/moby/buildkit/cmd/${p}`),
  },
  {
    ...simple("miniflux", "2.3.5", "miniflux", "miniflux.app/v2"),
    stamps: { "miniflux.app/v2/internal/version.Version": "2.3.5" },
  },
  {
    ...simple("tailscale", "1.102.5", "tailscale", "tailscale.com"),
    // The first is the control server, `testcontrol`.
    packages: [".", "tailscale.com/cmd/tailscale", "tailscale.com/cmd/tailscaled"],
  },
  {
    name: "pause",
    version: versions.pauseImage,
    module: "lab/mirror/images/pause",
    packages: ["."],
    stamps: { "main.version": versions.pauseImage },
    origin: "lab/mirror/images/pause",
  },
  simple(
    "local-path-provisioner",
    versions.localPathProvisioner,
    "local-path-provisioner",
    "github.com/rancher/local-path-provisioner",
    "",
    "main.VERSION",
  ),
  simple(
    "wireguard-go",
    "0.0.0-20261024220952-b3bc704ef0ee",
    "wireguard-go",
    "golang.zx2c4.com/wireguard",
  ),
  { ...conformance("e2e.test", "k8s.io/kubernetes/test/e2e"), isTest: true },
  conformance("agnhost", "k8s.io/kubernetes/test/images/agnhost"),
  conformance("nonewprivs", "k8s.io/kubernetes/test/images/nonewprivs"),
  conformance("sample-apiserver", "k8s.io/sample-apiserver"),
  {
    name: "visits",
    version: versions.visits,
    module: "charts/visits/app",
    packages: ["."],
    stamps: {},
    origin: "charts/visits/app",
  },
];

/**
 * One binary by name.
 * @param version counts only for what can be built in several versions. A build number at its end,
 * which etcd's image tags have, is not part of the binary's version.
 * @throws Error for an unknown name, which is a programmer's error, or a version that cannot be
 * built
 */
export function goBinary(name: string, version: string = versions.kubernetes): GoBinary {
  const found =
    versioned[name]?.(version.replace(/-\d+$/, "")) ?? list.find((binary) => binary.name === name);
  if (found === undefined) throw new Error(`no Go binary is called "${name}"`);
  return found;
}
