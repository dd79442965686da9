/**
 * Kubernetes sends queries to the CoreDNS pod of a dead node for about 50 seconds. So every node
 * has a pod, and prefers its own. kubeadm creates two, wherever they fit, and resets their
 * placement and their Service in an upgrade.
 */
import { type Fields, fieldsOf, without } from "../api/fields";

/** What the inventory decides about the cluster's DNS. */
export interface Dns {
  /** CoreDNS's configuration; "" for kubeadm's own. */
  readonly corefile: string;
  /** How many nodes get a replica each. */
  readonly dnsHosts: number;
  /**
   * The keys of the inventory's taints, which the replicas tolerate; sorted. @default absent: none
   */
  readonly dnsTolerations?: readonly string[] | undefined;
}

export type DnsPlacement = Omit<Dns, "corefile">;

export const dnsDeployment = "Deployment/coredns";
export const dnsService = "Service/kube-dns";

const KUBEADM_REPLICAS = 2;

/**
 * With `minDomains`, a replica waits for a node that has yet to join, instead of sharing one.
 * @see kubernetes.io, "Pod Topology Spread Constraints"
 */
const spread = (hosts: number): Fields => ({
  maxSkew: 1,
  minDomains: hosts,
  topologyKey: "kubernetes.io/hostname",
  whenUnsatisfiable: "DoNotSchedule",
  labelSelector: { matchLabels: { "k8s-app": "kube-dns" } },
  matchLabelKeys: ["pod-template-hash"],
});

/** The taints that kubeadm's Deployment tolerates by itself. */
export const isToleratedByKubeadm = (key: unknown) =>
  key === "CriticalAddonsOnly" || key === "node-role.kubernetes.io/control-plane";

function podsOf(deployment: Fields): Fields {
  return fieldsOf(fieldsOf(fieldsOf(deployment["spec"])["template"])["spec"]);
}

const tolerationsOf = (deployment: Fields) => (podsOf(deployment)["tolerations"] ?? []) as Fields[];

/**
 * The Deployment with this placement. With one host and no tolerations, it is as kubeadm creates
 * it.
 */
export function withPlacement(
  deployment: Fields,
  { dnsHosts, dnsTolerations = [] }: DnsPlacement,
): Fields {
  const spec = fieldsOf(deployment["spec"]);
  const tolerations = [
    ...tolerationsOf(deployment).filter(({ key }) => isToleratedByKubeadm(key)),
    ...dnsTolerations.map((key) => ({ key, operator: "Exists" })),
  ];
  const pods = {
    ...without(podsOf(deployment), "tolerations", "topologySpreadConstraints"),
    ...(tolerations.length > 0 && { tolerations }),
    ...(dnsHosts > 1 && { topologySpreadConstraints: [spread(dnsHosts)] }),
  };
  return {
    ...deployment,
    spec: {
      ...spec,
      replicas: Math.max(KUBEADM_REPLICAS, dnsHosts),
      template: { ...fieldsOf(spec["template"]), spec: pods },
    },
  };
}

/** The placement of a live Deployment. */
export function placementOf(deployment: Fields): DnsPlacement {
  const constraints = podsOf(deployment)["topologySpreadConstraints"];
  const { minDomains } =
    Array.isArray(constraints) && constraints.length === 1 ? fieldsOf(constraints[0]) : {};
  const keys = tolerationsOf(deployment).flatMap(({ key }) =>
    typeof key === "string" && !isToleratedByKubeadm(key) ? key : [],
  );
  return {
    dnsHosts: typeof minDomains === "number" ? minDomains : 1,
    ...(keys.length > 0 && { dnsTolerations: keys }),
  };
}

/**
 * The Service, which sends a query to another node only if the client's own has no ready pod.
 * @see kubernetes.io, "Virtual IPs and Service Proxies", "Traffic distribution"
 */
export const preferringSameNode = (service: Fields): Fields => ({
  ...service,
  spec: { ...fieldsOf(service["spec"]), trafficDistribution: "PreferSameNode" },
});
