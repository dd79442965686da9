import { isDeepStrictEqual } from "node:util";
import { parse } from "yaml";
import type { Describer, Description } from "#provider/description";
import { kind as addon } from "../../kubernetes/kinds/kubernetes-addon/kind";
import type { NodePeers } from "../../kubernetes/node-peers";
import type { AddonInputs } from "../../kubernetes/kinds/kubernetes-addon/resource";
import type { FromApi, networking } from "../../kubernetes/live/api/types";
import type { LayerDescribers } from "../../common/plugin-descriptions";
import { releaseLabel } from "../../releases/containers/containers";
import { traefik } from "../web/render";
import { releaseOfPolicies } from "./render-policies";

type Policy = FromApi<networking.v1.NetworkPolicySpec>;
type Peer = FromApi<networking.v1.NetworkPolicyPeer> | NodePeers;
type Port = FromApi<networking.v1.NetworkPolicyPort>;

const policies: Describer<AddonInputs> = {
  describe(change) {
    const { op, isReplacement, inputs, live } = change;
    const release = releaseOfPolicies(inputs.addon);
    if (release === undefined) return addon.describe(change);
    const step = { subject: { release }, object: "network policies", isComplete: true };
    if (op === "delete") return isReplacement ? [] : { ...step, verb: "remove", effect: "exposes" };
    if (live === undefined) return { ...step, verb: "add" };
    const widenings = describeWidenings(policiesIn(live), policiesIn(inputs));
    return [
      { ...step, verb: "update" },
      ...widenings.map((widening) => ({ ...step, ...widening, effect: "exposes" as const })),
    ];
  },
};

export const policiesDescribers: LayerDescribers = { [addon.type]: policies };

const policiesIn = ({ objects }: AddonInputs): Policy[] =>
  Object.values(objects).map((text) => (parse(text) as { spec: Policy }).spec);

/**
 * What the new policies allow and the old ones did not. A pod that has no policy allows everything.
 */
function describeWidenings(before: readonly Policy[], after: readonly Policy[]): Description[] {
  const gained = (listOf: (policies: readonly Policy[]) => string[]) => {
    const known = listOf(before);
    return [...new Set(listOf(after))].filter((entry) => !known.includes(entry));
  };
  const clients = before.length === 0 ? [] : gained(clientsOf);
  const widenings = clients.map((object) => ({ verb: "admit", object }));
  if (!limitsEgress(before)) return widenings;
  const destinations = limitsEgress(after) ? gained(destinationsOf) : ["any address"];
  return [...widenings, ...destinations.map((object) => ({ verb: "let it connect to", object }))];
}

/** One that may connect to all pods lacks only a few ports of hosts. */
const limitsEgress = (all: readonly Policy[]) =>
  all.some(
    ({ egress }) =>
      egress !== undefined && !isDeepStrictEqual(egress[0]?.to?.[0], { namespaceSelector: {} }),
  );

const clientsOf = (all: readonly Policy[]) =>
  all.flatMap(({ ingress = [] }) => ingress).flatMap(({ from, ports }) => allowedBy(from, ports));

const destinationsOf = (all: readonly Policy[]) =>
  all.flatMap(({ egress = [] }) => egress).flatMap(({ to, ports }) => allowedBy(to, ports));

/** "the release wiki", "everybody at port 22/TCP" */
function allowedBy(peers: readonly Peer[] | undefined, ports: readonly Port[] | undefined) {
  const names = peers?.flatMap(describePeer) ?? ["everybody"];
  if (ports === undefined) return names;
  return names.flatMap((name) =>
    ports.map(({ port, protocol }) => `${name} at port ${port}/${protocol}`),
  );
}

const [outside, nodes] = ["addresses outside the pod network", "the nodes"];

function describePeer(peer: Peer): string | string[] {
  if ("nodesAndAllOutside" in peer) return [outside, nodes];
  const { ipBlock, namespaceSelector, podSelector } = peer;
  if (ipBlock?.except) return outside;
  // A state may have the nodes' addresses in their long form, as hundreds of pairs.
  if (ipBlock) return /\/(31|127)$/.test(ipBlock.cidr!) ? nodes : ipBlock.cidr!;
  const release = podSelector?.matchLabels?.[releaseLabel];
  if (release !== undefined) return `the release ${release}`;
  const namespace = namespaceSelector?.matchLabels?.["kubernetes.io/metadata.name"];
  return namespace === traefik ? "Traefik" : `pods of the namespace ${namespace}`;
}
