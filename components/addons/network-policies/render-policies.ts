import { isIpv6 } from "../../host/forwarding";
import { tunnelEntryPoint } from "../../kubernetes/ingress-class";
import type { NodePeers } from "../../kubernetes/node-peers";
import { chartLabel } from "../../releases/charts/post-render";
import { podLabel, podLabels, releaseLabel } from "../../releases/containers/containers";
import { traefik } from "../web/render";
import type { EgressPlan, PolicyPlan, ReleasePods } from "./plan";

/**
 * The NetworkPolicy of a release, and one more for each pod with exposed ports: a rule for the
 * whole release would open those ports on all its pods.
 *
 * @see kubernetes.io, "Network Policies"
 */
export function renderPolicies(plan: PolicyPlan, podNetwork: string) {
  const { release, namespace, labels, hostPods, closedPorts } = plan;
  const egress = plan.egress
    ? egressRules(plan.egress, podNetwork)
    : closedPorts && allBut(closedPorts, podNetwork);
  const policy = (name: string, spec: object) => ({
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: `croft-${name}`, namespace },
    spec,
  });
  const scraped = plan.metricsPorts?.map((port) => ({ port, protocol: "TCP" }));
  const nodes: NodePeers = { nodesAndAllOutside: podNetwork };
  const from = [
    ...plan.clients.map(peerOf),
    ...(plan.fromTraefik ? [traefikPods] : []),
    ...(plan.fromNodes ? [nodes] : []),
  ];
  return [
    policy(release, {
      podSelector: {
        ...(Object.keys(labels).length > 0 && { matchLabels: labels }),
        // The enforcer would take the node's address for the pod's, and hold up the node's own
        // connections.
        ...without(podLabel, hostPods),
      },
      policyTypes: ["Ingress", ...(egress ? ["Egress"] : [])],
      ingress: [{ from }, ...(scraped ? [{ from: [nodes], ports: scraped }] : [])],
      ...(egress && { egress }),
    }),
    ...Object.entries(plan.exposed).map(([pod, ports]) =>
      policy(`${release}.${pod}`, {
        podSelector: { matchLabels: podLabels(release, { pod }) },
        policyTypes: ["Ingress"],
        ingress: [{ ports }],
      }),
    ),
  ];
}

/** The name of the Addon with a release's policies. */
export const policiesName = ({ namespace, release }: PolicyPlan) =>
  `policies of ${namespace}/${release}`;

/** Undefined for any other Addon. */
export const releaseOfPolicies = (addon: string) => /^policies of .*\/(.*)$/.exec(addon)?.[1];

/**
 * The enforcer sees a packet after its destination has been translated, so a Service or a host port
 * counts as its pod.
 */
function egressRules(
  { releases, closed, networks, webApps, endpoints = [], toTunnel }: EgressPlan,
  podNetwork: string,
) {
  const internet = { ipBlock: { cidr: everything(podNetwork), except: closed } };
  const port = (number: number, protocol = "TCP") => ({ port: number, protocol });
  return [
    { to: [...releases.map(peerOf), internet, ...networks.map(block)] },
    { to: [dnsPods], ports: [port(53, "UDP"), port(53)] },
    ...endpoints.map((endpoint) => ({
      to: [block(endpoint.address)],
      ports: [port(endpoint.port)],
    })),
    ...(toTunnel ? [{ to: [traefikPods], ports: [port(tunnelEntryPoint.port)] }] : []),
    ...(webApps
      ? [{ to: [traefikPods] }, { to: webApps.map(block), ports: [port(80), port(443)] }]
      : []),
  ];
}

/** A policy can only allow, so it lists the ranges between the closed ports. */
function allBut(closedPorts: NonNullable<PolicyPlan["closedPorts"]>, podNetwork: string) {
  const elsewhere = { ipBlock: { cidr: everything(podNetwork), except: Object.keys(closedPorts) } };
  const around = (closed: readonly number[]) =>
    [0, ...closed]
      .map((below, index) => ({
        protocol: "TCP",
        port: below + 1,
        endPort: (closed[index] ?? 65_536) - 1,
      }))
      .filter(({ port, endPort }) => port <= endPort);
  return [
    { to: [{ namespaceSelector: {} }, elsewhere] },
    ...Object.entries(closedPorts).map(([cidr, closed]) => ({
      to: [block(cidr)],
      ports: [...around(closed), { protocol: "UDP" }],
    })),
  ];
}

const inNamespace = (name: string) => ({
  namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } },
});

const traefikPods = inNamespace(traefik);
const dnsPods = {
  ...inNamespace("kube-system"),
  podSelector: { matchLabels: { "k8s-app": "kube-dns" } },
};

const without = (key: string, values: readonly string[]) =>
  values.length === 0 ? undefined : { matchExpressions: [{ key, operator: "NotIn", values }] };

function peerOf(pods: ReleasePods) {
  const podSelector =
    "release" in pods
      ? { matchLabels: { [releaseLabel]: pods.release } }
      : pods.others.length > 0 && {
          matchExpressions: [releaseLabel, chartLabel].flatMap(
            (key) => without(key, pods.others)!.matchExpressions,
          ),
        };
  return { ...inNamespace(pods.namespace), ...(podSelector && { podSelector }) };
}

const block = (cidr: string) => ({ ipBlock: { cidr } });

const everything = (podNetwork: string) => (isIpv6(podNetwork) ? "::/0" : "0.0.0.0/0");
