import { type Fields, fieldsOf, without } from "../api/fields";

/** What the inventory decides about the cluster's DNS. */
export interface Dns {
  /** CoreDNS's configuration; "" for kubeadm's own. */
  readonly corefile: string;
  /** How many hosts its copies must be spread over. */
  readonly dnsHosts: number;
}

export const dnsDeployment = "Deployment/coredns";

/**
 * kubeadm creates both copies while the cluster has a single node, and they stay there when others join: without that host,
 * no name resolves for over five minutes. With this rule, the second copy waits for the second node.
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

/** kubeadm's Deployment, with the rule or without it. */
export function spreadOver(deployment: Fields, hosts: number): Fields {
  const spec = fieldsOf(deployment["spec"]);
  const bare = without(podsOf(deployment), field);
  const pods = hosts > 1 ? { ...bare, [field]: [spread(hosts)] } : bare;
  return {
    ...deployment,
    spec: { ...spec, template: { ...fieldsOf(spec["template"]), spec: pods } },
  };
}

/** How many hosts a live Deployment is spread over; 1 without the rule. */
export function hostsOfDns(deployment: Fields): number {
  const rules = podsOf(deployment)[field];
  const rule = Array.isArray(rules) && rules.length === 1 ? fieldsOf(rules[0]) : {};
  return typeof rule["minDomains"] === "number" ? rule["minDomains"] : 1;
}

/** A patch that gives the Deployment these rules. @param rules as JSON; "" for none, which needs no patch */
export function spreadPatch(rules: string): string {
  if (rules === "") return "";
  const pods: Fields = { [field]: JSON.parse(rules) as unknown };
  return JSON.stringify({ spec: { template: { spec: pods } } });
}
