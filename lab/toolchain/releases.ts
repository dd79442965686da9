import { helmRelease } from "../../artifacts/helm";
import { pulumiRelease } from "../../artifacts/pulumi-release";
import { versions, workstationVersions } from "../../artifacts/versions";

/** A binary for the workstation, as offered on its own release page. */
export interface Release {
  /** URL of the file for x86-64 Linux. */
  readonly url: string;
  /** URL of the SHA-256 that upstream publishes. */
  readonly checksum: string;
  /** File name to archive member. @default absent: the download is the binary itself */
  readonly members?: Readonly<Record<string, string>>;
}

/** A tool that the workstation needs: downloaded as a release, or built from these Go binaries. */
export interface Tool {
  readonly name: string;
  readonly version: string;
  readonly release: Release;
  /** Names of Go binaries that together provide the same files. */
  readonly binaries: readonly string[];
}

const { pulumi, helm } = workstationVersions;
const { member: helmMember, ...helmArchive } = helmRelease("linux", "x64");
const etcd = versions.etcdImage.replace(/-\d+$/, "");
const etcdRelease = `https://github.com/etcd-io/etcd/releases/download/v${etcd}`;

function kubernetesTool(name: string): Tool {
  const version = versions.kubernetes;
  const url = `https://dl.k8s.io/release/v${version}/bin/linux/amd64/${name}`;
  return { name, version, release: { url, checksum: `${url}.sha256` }, binaries: [name] };
}

/** What `npm run lab env` puts on PATH. */
export const tools: readonly Tool[] = [
  {
    name: "pulumi",
    version: pulumi,
    release: {
      ...pulumiRelease("linux", "x64"),
      members: {
        pulumi: "pulumi/pulumi",
        "pulumi-language-nodejs": "pulumi/pulumi-language-nodejs",
      },
    },
    binaries: ["pulumi", "pulumi-language-nodejs"],
  },
  {
    name: "helm",
    version: helm,
    release: { ...helmArchive, members: { helm: helmMember } },
    binaries: ["helm"],
  },
  kubernetesTool("kubectl"),
];

/** What the integration tests run on the workstation. */
export const servers: readonly Tool[] = [
  ...["kubeadm", "kube-apiserver", "kube-controller-manager"].map(kubernetesTool),
  {
    name: "etcd",
    version: etcd,
    release: {
      url: `${etcdRelease}/etcd-v${etcd}-linux-amd64.tar.gz`,
      checksum: `${etcdRelease}/SHA256SUMS`,
      members: { etcd: `etcd-v${etcd}-linux-amd64/etcd` },
    },
    binaries: ["etcd"],
  },
];
