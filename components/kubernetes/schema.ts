import { z } from "zod";
import { isOlder } from "../../artifacts/newer";
import { clusterImagesOf, kubeadmImages } from "../../artifacts/versions";
import { parseRange, stemOf } from "../../inventory/address-range";
import { canonicalNetwork, parseAddress } from "../../inventory/network";
import { shown } from "../../inventory/one-line";
import { network, text, version } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { corefile } from "./corefile";
import { optionFields } from "./options-schema";

export interface Kubernetes {
  /** "v1.36.2" */
  readonly version: string;
  /** "2.3.9" */
  readonly containerd: string;
  readonly podNetwork: string;
  readonly serviceNetwork: string;
  /** Virtual IP on the local network, which fails over to another host. @default absent: there is none */
  readonly address?: string;
  /** Ranges of the local network for Services: "192.168.1.240-192.168.1.250". @default absent: there are none */
  readonly serviceAddresses?: readonly string[];
  /** @default absent: metrics-server is not installed */
  readonly metricsServer?: true;
  /** @default absent: it is turned off, and NetworkPolicies have no effect */
  readonly networkPolicies?: true;
  /** @default absent: it is turned off, and Croft writes no NetworkPolicy for a chart */
  readonly chartPolicies?: true;
  /** How many releases are installed at a time. */
  readonly parallelReleases: number;
  /** @default absent: it is turned off */
  readonly hardened?: true;
  /** By name, without the dashes. @default absent: none */
  readonly apiServerArgs?: Readonly<Record<string, string>>;
  /** Fields of a KubeletConfiguration. @default absent: none */
  readonly kubeletConfig?: Readonly<Record<string, unknown>>;
  /** CoreDNS's configuration. @default "" kubeadm's own */
  readonly corefile: string;
}

export const defaults = {
  /** The defaults of flannel and kubeadm. */
  podNetwork: "10.244.0.0/16",
  serviceNetwork: "10.96.0.0/12",
  /** What a Raspberry Pi carries. */
  parallelReleases: 2,
} as const;

/** The example in messages and in the reference. */
export const exampleVersion = "v1.36.8";
export const exampleContainerd = "2.3.9";

function unknownImages(version: string): string | undefined {
  if (clusterImagesOf(version) !== undefined) return undefined;
  const known = Object.keys(kubeadmImages).join(", ");
  const isNewer = Object.keys(kubeadmImages).every((minor) => isOlder(minor, version));
  const why = isNewer
    ? "is too new for this Croft; upgrade Croft as docs/upgrading.md says, or"
    : "needs images that Croft does not know;";
  return `${version} ${why} write a version of ${known}, like ${exampleVersion}`;
}

const virtualIp = text((value) => {
  const address = parseAddress(value);
  return address?.kind() === "ipv4" && !/\.(0|255)$/.test(value)
    ? undefined
    : `${shown(value)} is not an IPv4 host address; write a free one of your local network, like 192.168.1.5`;
});

const addressRange = text((value) => {
  const stem = stemOf(value.split(/[ /-]/)[0]) ?? "192.168.1";
  return parseRange(value) === undefined
    ? `${shown(value)} is not a range of IPv4 addresses that differ in their last octet, from 1 to 254; write one like ${stem}.240-${stem}.250`
    : undefined;
});

const schema = z
  .strictObject({
    version: version(/^v(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}$/, exampleVersion, unknownImages)
      .describe(
        "Version of all Kubernetes components. To upgrade, set a later patch release or the next minor version. Nodes " +
          "are upgraded one at a time.",
      )
      .meta({ examples: [exampleVersion] }),
    containerd: version(/^2(\.(0|[1-9]\d*)){2}$/, exampleContainerd)
      .describe("Version of containerd, the container runtime.")
      .meta({ examples: [exampleContainerd] }),
    podNetwork: network(defaults.podNetwork)
      .optional()
      .describe("Pod network (CIDR). Each node gets a /24 of it, or a /64 with IPv6.")
      .meta({ default: defaults.podNetwork }),
    serviceNetwork: network(defaults.serviceNetwork)
      .optional()
      .describe("Service network (CIDR), from which Services get their cluster IPs.")
      .meta({ default: defaults.serviceNetwork }),
    address: virtualIp
      .optional()
      .describe(
        "Virtual IP for the Kubernetes API: an unused address on the local network. One of the load balancers holds " +
          "it if there are at least two, otherwise one of the control planes, and it fails over when that host is down. " +
          "On a load balancer or worker, it also serves the web apps.",
      )
      .meta({ examples: ["192.168.1.5"] }),
    serviceAddresses: z
      .array(addressRange)
      .min(1, { error: "is empty; remove it" })
      .optional()
      .describe(
        "Unused addresses or ranges in the subnet of the nodes at home, outside the router's DHCP pool. MetalLB " +
          "assigns them to releases with an `address` and to Services of type LoadBalancer.",
      )
      .meta({ examples: [["192.168.1.240-192.168.1.250"]] }),
    metricsServer: z
      .boolean()
      .optional()
      .describe(
        "Whether to install metrics-server, which provides CPU and memory usage to `kubectl top` and autoscalers.",
      )
      .meta({ default: false, examples: [true] }),
    networkPolicies: z
      .boolean()
      .optional()
      .describe(
        "Whether to enforce NetworkPolicies, and to [isolate the releases](network-policies.md) from each " +
          "other and the public ones from the home network.",
      )
      .meta({ default: true, examples: [false] }),
    chartPolicies: z
      .boolean()
      .optional()
      .describe("Whether `networkPolicies` also [isolates each chart](network-policies.md#charts).")
      .meta({ default: true, examples: [false] }),
    parallelReleases: z
      .int()
      .min(1)
      .max(100)
      .optional()
      .describe(
        "How many releases are [installed at a time](applications.md#order-of-installation). Write 2 for a Raspberry Pi, and up " +
          "to 8 for several PCs. It is required on a site with charts.",
      )
      .meta({ default: defaults.parallelReleases, examples: [4] }),
    ...optionFields,
    corefile: corefile
      .optional()
      .describe(
        "A complete CoreDNS Corefile that replaces kubeadm's. CoreDNS's `reload` plugin applies it within two minutes.",
      ),
  })
  .describe(
    "The Kubernetes cluster, which kubeadm builds on the hosts with the role `control-plane` or `worker`.",
  );

export const kubernetesSection = section(
  schema.optional(),
  (kubernetes): Kubernetes | undefined =>
    kubernetes && {
      version: kubernetes.version,
      containerd: kubernetes.containerd,
      podNetwork: canonicalNetwork(kubernetes.podNetwork ?? defaults.podNetwork),
      serviceNetwork: canonicalNetwork(kubernetes.serviceNetwork ?? defaults.serviceNetwork),
      ...(kubernetes.address && { address: kubernetes.address }),
      ...(kubernetes.serviceAddresses && { serviceAddresses: kubernetes.serviceAddresses }),
      ...(kubernetes.metricsServer && { metricsServer: true }),
      ...(kubernetes.networkPolicies !== false && {
        networkPolicies: true,
        ...(kubernetes.chartPolicies !== false && { chartPolicies: true }),
      }),
      parallelReleases: kubernetes.parallelReleases ?? defaults.parallelReleases,
      ...(kubernetes.hardened !== false && { hardened: true }),
      ...(kubernetes.apiServerArgs && {
        // Sorted, so that their order in the inventory restarts nothing.
        apiServerArgs: Object.fromEntries(
          Object.entries(kubernetes.apiServerArgs)
            .map(([name, value]) => [name, String(value)] as const)
            .sort(([a], [b]) => (a < b ? -1 : 1)),
        ),
      }),
      kubeletConfig: {
        ...kubernetes.kubeletConfig,
        seccompDefault: kubernetes.kubeletConfig?.["seccompDefault"] ?? true,
      },
      corefile: kubernetes.corefile ?? "",
    },
);
