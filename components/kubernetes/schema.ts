import { z } from "zod";
import { clusterImagesOf, kubeadmImages } from "../../artifacts/versions";
import { parseRange, stemOf } from "../../inventory/address-range";
import { canonicalNetwork, parseAddress } from "../../inventory/network";
import { shown } from "../../inventory/one-line";
import { network, text, version } from "../../inventory/schema/texts";
import { section } from "../../inventory/sections";
import { corefile } from "./corefile";

export interface Kubernetes {
  /** "v1.36.2" */
  readonly version: string;
  /** "2.3.8" */
  readonly containerd: string;
  readonly podNetwork: string;
  readonly serviceNetwork: string;
  /** Address on the local network that moves to another host when its own is down. @default absent: there is none */
  readonly address?: string;
  /** Ranges of the local network for Services: "192.168.1.240-192.168.1.250". @default absent: there are none */
  readonly serviceAddresses?: readonly string[];
  /** @default absent: nothing answers `kubectl top` */
  readonly metricsServer?: true;
  /** CoreDNS's configuration. @default "" kubeadm's own */
  readonly corefile: string;
}

export const defaults = {
  /** The defaults of flannel and kubeadm. */
  podNetwork: "10.244.0.0/16",
  serviceNetwork: "10.96.0.0/12",
  /** Never raised: that would replace containerd on sites that state no version. */
  containerd: "2.2.0",
} as const;

/** What messages and the reference offer. */
export const exampleVersion = "v1.36.8";

function unknownImages(version: string): string | undefined {
  if (clusterImagesOf(version) !== undefined) return undefined;
  const known = Object.keys(kubeadmImages).join(", ");
  return `${version} needs images that Croft does not know; write a version of ${known}, like ${exampleVersion}`;
}

const movingAddress = text((value) => {
  const address = parseAddress(value);
  return address?.kind() === "ipv4" && !/\.(0|255)$/.test(value)
    ? undefined
    : `${shown(value)} is not an IPv4 address of a host; write a free one of your local network, like 192.168.1.5`;
});

const addressRange = text((value) => {
  const stem = stemOf(value.split(/[ /-]/)[0]) ?? "192.168.1";
  return parseRange(value) === undefined
    ? `${shown(value)} is not a range of IPv4 addresses that differ in their last number, from 1 to 254; write one like ${stem}.240-${stem}.250`
    : undefined;
});

const words = z
  .strictObject({
    version: version(/^v(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}$/, exampleVersion, unknownImages)
      .describe(
        "Version of all Kubernetes programs. To upgrade, one node at a time, write a later patch release or the next minor version.",
      )
      .meta({ examples: [exampleVersion] }),
    containerd: version(/^2(\.(0|[1-9]\d*)){2}$/, "2.3.8")
      .optional()
      .describe(
        "Version of containerd, which runs the containers. Write one that is supported: the default is what sites have that state none.",
      )
      .meta({ default: defaults.containerd, examples: ["2.3.8"] }),
    podNetwork: network(defaults.podNetwork)
      .optional()
      .describe("Network of all pods; each node gets a /24 of it (a /64 with IPv6).")
      .meta({ default: defaults.podNetwork }),
    serviceNetwork: network(defaults.serviceNetwork)
      .optional()
      .describe("Network of the services' virtual addresses.")
      .meta({ default: defaults.serviceNetwork }),
    address: movingAddress
      .optional()
      .describe(
        "A free address of the local network, which leads to the API and, on load balancers and workers, to the pages. It is on one of the load balancers if there are two, or else of the control planes, and moves when that host is down.",
      )
      .meta({ examples: ["192.168.1.5"] }),
    serviceAddresses: z
      .array(addressRange)
      .min(1, { error: "is empty; remove it" })
      .optional()
      .describe(
        "Free addresses or ranges beside those of the nodes at home, which the router does not hand out. MetalLB gives them to releases with an `address`, and to Services of type LoadBalancer.",
      )
      .meta({ examples: [["192.168.1.240-192.168.1.250"]] }),
    metricsServer: z
      .boolean()
      .optional()
      .describe(
        "Whether the cluster runs metrics-server, which `kubectl top` and autoscalers ask for the CPU and memory in use.",
      )
      .meta({ default: false, examples: [true] }),
    corefile: corefile
      .optional()
      .describe(
        "The whole CoreDNS configuration, instead of kubeadm's. CoreDNS's `reload` plugin applies it within a minute.",
      ),
  })
  .describe("The cluster that kubeadm builds on the hosts with the role control-plane or worker.");

export const kubernetesSection = section(
  words.optional(),
  (kubernetes): Kubernetes | undefined =>
    kubernetes && {
      version: kubernetes.version,
      containerd: kubernetes.containerd ?? defaults.containerd,
      podNetwork: canonicalNetwork(kubernetes.podNetwork ?? defaults.podNetwork),
      serviceNetwork: canonicalNetwork(kubernetes.serviceNetwork ?? defaults.serviceNetwork),
      ...(kubernetes.address && { address: kubernetes.address }),
      ...(kubernetes.serviceAddresses && { serviceAddresses: kubernetes.serviceAddresses }),
      ...(kubernetes.metricsServer && { metricsServer: true }),
      corefile: kubernetes.corefile ?? "",
    },
);
