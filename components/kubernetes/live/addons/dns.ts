import { type Fields, fieldsOf, without } from "../api/fields";

/** What the inventory decides about the cluster's DNS. */
export interface Dns {
  /** CoreDNS's configuration; "" for kubeadm's own. */
  readonly corefile: string;
  /** How many hosts its replicas must be spread over. */
  readonly dnsHosts: number;
}

export const dnsDeployment = "Deployment/coredns";

/**
 * kubeadm creates both replicas while the cluster has a single node, and they stay there when others join: without that
 * host, no name resolves for over five minutes. With this constraint, the second replica waits for the second node.
 * Moving it once would not last: the next outage brings them together again.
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

const field = "topologySpreadConstraints";

function podsOf(deployment: Fields): Fields {
  return fieldsOf(fieldsOf(fieldsOf(deployment["spec"])["template"])["spec"]);
}

/** kubeadm's Deployment, with or without the spread constraint. */
export function spreadOver(deployment: Fields, hosts: number): Fields {
  const spec = fieldsOf(deployment["spec"]);
  const bare = without(podsOf(deployment), field);
  const pods = hosts > 1 ? { ...bare, [field]: [spread(hosts)] } : bare;
  return {
    ...deployment,
    spec: { ...spec, template: { ...fieldsOf(spec["template"]), spec: pods } },
  };
}

/** How many hosts a live Deployment is spread over; 1 without the constraint. */
export function hostsOfDns(deployment: Fields): number {
  const constraints = podsOf(deployment)[field];
  const constraint =
    Array.isArray(constraints) && constraints.length === 1 ? fieldsOf(constraints[0]) : {};
  return typeof constraint["minDomains"] === "number" ? constraint["minDomains"] : 1;
}

/**
 * A patch that gives the Deployment these spread constraints.
 * @param constraints as JSON; "" for none, which needs no patch
 */
export function spreadPatch(constraints: string): string {
  if (constraints === "") return "";
  const pods: Fields = { [field]: JSON.parse(constraints) as unknown };
  return JSON.stringify({ spec: { template: { spec: pods } } });
}
