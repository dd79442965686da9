import type { HostAccess } from "#provider/access";
import { kindResource } from "#provider/resource";

export interface MeshHandoverInputs {
  /** Carriers of the mesh, "wireguard", "tinc" or both, the preferred one first. */
  readonly carriers: readonly string[];
  /** Managed hosts by name. */
  readonly members: Readonly<Record<string, MeshMemberAccess>>;
  /** Pairs that a carrier does not connect now, as "CARRIER HOST PEER". Read, never declared. */
  readonly unproven: readonly string[];
}

export interface MeshMemberAccess {
  readonly access: HostAccess;
  /** "10.66.0.11/32" */
  readonly route: string;
}

/**
 * Guards the removal of a mesh carrier, which the engine would delete without asking: it is
 * refused, with the names of the pairs, unless the remaining carrier has just connected every host
 * with every other. Changes nothing itself.
 */
export class MeshHandover extends kindResource<MeshHandoverInputs, "unproven">(
  "croft:mesh:MeshHandover",
  { unproven: [] },
) {}
