import type * as pulumi from "@pulumi/pulumi";
import type { ManagedHost } from "../host/managed-host";
import type { MeshMember, MeshPair, MeshPlan } from "./plan";

export interface CarrierMeshArgs {
  readonly plan: MeshPlan;
  /** Every managed host, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
}

/** What one carrier contributes to the mesh. */
export interface CarrierMesh {
  /** Each host's interface, by name. */
  readonly interfaces: Readonly<Record<string, pulumi.Resource>>;
  /** Each member as all hosts know it, by name. */
  readonly peers: Readonly<Record<string, pulumi.Resource>>;
}

/** Creates a peer for each member that at least one host knows, from all pairs with that member. */
export function peersOf(
  { hosts, roaming, pairs }: MeshPlan,
  make: (member: MeshMember, pairs: readonly MeshPair[]) => pulumi.Resource,
): Record<string, pulumi.Resource> {
  const known = [...hosts, ...roaming]
    .map((member) => ({ member, with: pairs.filter(({ peer }) => peer.name === member.name) }))
    .filter((link) => link.with.length > 0);
  return Object.fromEntries(known.map((link) => [link.member.name, make(link.member, link.with)]));
}
