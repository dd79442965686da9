import { z } from "zod";
import { isOlder } from "../../artifacts/newer";
import { clusterImagesOf, kubeadmImages } from "../../artifacts/versions";
import { parseRange, stemOf } from "../../inventory/address-range";
import { canonicalNetwork, parseAddress } from "../../inventory/network";
import { shown } from "../../inventory/one-line";
import { exampleContainerd, exampleVersion } from "../../inventory/schema/kubernetes";
import { network, text, version } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { sortedEntries } from "../../inventory/sorted-entries";
import { corefile } from "./corefile";
import { optionFields } from "./options-schema";

export type Kubernetes = NonNullable<ReturnType<typeof kubernetesSection.facts>>;

export const defaults = {
  /** The defaults of flannel and kubeadm. */
  podNetwork: "10.244.0.0/16",
  serviceNetwork: "10.96.0.0/12",
  /** What a Raspberry Pi carries. */
  parallelReleases: 2,
} as const;

function unknownImages(version: string): string | undefined {
  if (clusterImagesOf(version) !== undefined) return undefined;
  const known = Object.keys(kubeadmImages).join(", ");
  const isNewer = Object.keys(kubeadmImages).every((minor) => isOlder(minor, version));
  const why = isNewer
    ? "is too new for this Croft; upgrade Croft as its CHANGELOG.md says, or"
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
      .default(defaults.podNetwork)
      .describe("Pod network (CIDR). Each node gets a /24 of it, or a /64 with IPv6."),
    serviceNetwork: network(defaults.serviceNetwork)
      .default(defaults.serviceNetwork)
      .describe("Service network (CIDR), from which Services get their cluster IPs."),
    address: virtualIp
      .optional()
      .describe(
        "Virtual IP for the Kubernetes API: an unused address on the local network. It fails over between the load " +
          "balancers if there are two or more, and otherwise between the control planes. " +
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
      .default(false)
      .describe(
        "Whether to install metrics-server, for `kubectl top` and autoscalers. Remove one of your own first.",
      )
      .meta({ examples: [true] }),
    networkPolicies: z
      .boolean()
      .default(true)
      .describe(
        "Whether to enforce NetworkPolicies, and to [isolate the releases](../guides/network-policies.md) from each " +
          "other and the public ones from the home network.",
      )
      .meta({ examples: [false] }),
    chartPolicies: z
      .boolean()
      .default(true)
      .describe("Whether `networkPolicies` also isolates each chart.")
      .meta({ examples: [false] }),
    parallelReleases: z
      .int()
      .min(1)
      .max(100)
      .default(defaults.parallelReleases)
      .describe(
        "How many releases are installed at a time. Write 2 for a Raspberry Pi, and up " +
          "to 8 for several PCs. It is required on a site with charts.",
      )
      .meta({ examples: [4] }),
    ...optionFields,
    corefile: corefile
      .optional()
      .describe(
        "A complete CoreDNS Corefile that replaces kubeadm's within two minutes. Begin with the ConfigMap `coredns`.",
      ),
  })
  .describe(
    "The Kubernetes cluster, which kubeadm builds on the hosts with the role `control-plane` or `worker`.",
  );

export const kubernetesSection = section("kubernetes", schema.optional(), (kubernetes) => {
  if (kubernetes === undefined) return undefined;
  const { metricsServer, networkPolicies, chartPolicies, parallelReleases, ...rest } = kubernetes;
  const { hardened, apiServerArgs, kubeletConfig, corefile = "", ...others } = rest;
  // Sorted, so that their order in the inventory restarts nothing.
  const args = sortedEntries(apiServerArgs).map(([name, value]) => [name, String(value)] as const);
  const seccompDefault = kubeletConfig?.["seccompDefault"] ?? true;
  return {
    ...others,
    podNetwork: canonicalNetwork(others.podNetwork),
    serviceNetwork: canonicalNetwork(others.serviceNetwork),
    ...(metricsServer && { metricsServer }),
    ...(networkPolicies && { networkPolicies, ...(chartPolicies && { chartPolicies }) }),
    parallelReleases,
    ...(hardened && { hardened }),
    ...(apiServerArgs && { apiServerArgs: Object.fromEntries(args) }),
    kubeletConfig: { ...kubeletConfig, seccompDefault } as Record<string, unknown>,
    /** Empty for kubeadm's own. */
    corefile,
  };
});

declare module "#inventory/sections" {
  interface Sections {
    kubernetes: typeof kubernetesSection;
  }
}
