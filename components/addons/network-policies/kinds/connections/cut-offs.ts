/** Which open connections the policies would not allow again. */
import { contains, parseAddress, parseNetwork } from "#inventory/network";
import { traefik } from "#components/kubernetes/ingress-class";
import { chartLabel } from "#components/releases/charts/post-render";
import { podLabel, releaseLabel } from "#components/releases/containers/containers";
import type { PolicyPlan } from "../../plan";
import type { ConnectionsInputs } from "./resource";

/** The other end's address, and the server's port. */
type Connection = readonly [address: string, port: number];

/** A line of connections.py. */
export interface PodConnections {
  readonly namespace: string;
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly address: string;
  readonly incoming: readonly Connection[];
  readonly outgoing: readonly Connection[];
}

export interface CutOff {
  readonly text: string;
  /** Whether a line of the inventory would keep it. */
  readonly canBeAdmitted: boolean;
}

type Declared = Pick<ConnectionsInputs, "policies" | "namespaces" | "clusterNetworks">;

export function cutOffs(declared: Declared, pods: readonly PodConnections[]): CutOff[] {
  const found = declared.policies.flatMap((policy) =>
    pods
      .filter((pod) => releaseOf(pod, declared) === policy.release)
      .flatMap((pod) => [
        ...refusedClients(policy, pod, pods, declared),
        ...refusedServers(policy, pod, declared),
      ]),
  );
  return [...new Map(found.map((cutOff) => [cutOff.text, cutOff])).values()];
}

/** A chart's pods may have no label yet. */
function releaseOf(
  { namespace, labels }: PodConnections,
  { namespaces }: Declared,
): string | undefined {
  const candidates = Object.keys(namespaces).filter((release) => namespaces[release] === namespace);
  const named = [labels[chartLabel], labels[releaseLabel], labels["release"]];
  return candidates.length === 1
    ? candidates[0]
    : candidates.find((release) => named.includes(release));
}

function refusedClients(
  { release, clients, exposed }: PolicyPlan,
  server: PodConnections,
  pods: readonly PodConnections[],
  declared: Declared,
): CutOff[] {
  const open = (exposed[server.labels[podLabel] ?? ""] ?? []).map(({ port }) => port);
  return server.incoming.flatMap(([address, port]): CutOff[] => {
    const pod = pods.find((other) => other.address === address);
    if (pod === undefined || pod.namespace === traefik || open.includes(port)) return [];
    const client = releaseOf(pod, declared);
    const isAdmitted = clients.some(
      (admitted) =>
        admitted.namespace === pod.namespace &&
        ("release" in admitted
          ? admitted.release === client
          : !admitted.others.includes(client ?? "")),
    );
    if (isAdmitted) return [];
    const problem = `is connected to port ${port} of ${release}, whose new network policy would cut it off`;
    const text =
      client === undefined
        ? `the pod ${pod.namespace}/${pod.name} ${problem}; admit it by a NetworkPolicy of your own`
        : `${client} ${problem}; add ${client} to releases.${release}.networkPolicy.from, or end that connection`;
    return [{ text, canBeAdmitted: client !== undefined }];
  });
}

function refusedServers(
  { release, egress }: PolicyPlan,
  pod: PodConnections,
  { clusterNetworks }: Declared,
): CutOff[] {
  if (egress === undefined) return [];
  const isIn = (networks: readonly string[], address: string) =>
    networks.some((network) => contains(parseNetwork(network)!, parseAddress(address)!));
  const allowed = [
    ...clusterNetworks,
    ...egress.networks,
    ...(egress.webApps ?? []),
    ...(egress.endpoints ?? []).map(({ address }) => address),
  ];
  return pod.outgoing
    .filter(([address]) => isIn(egress.closed, address) && !isIn(allowed, address))
    .map(([address, port]) => ({
      text: `${release} is public, so its new network policy would cut it off from port ${port} of ${address}; add that address to releases.${release}.networkPolicy.to, or end that connection`,
      canBeAdmitted: true,
    }));
}
