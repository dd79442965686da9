import type * as pulumi from "@pulumi/pulumi";
import type { HostAccess } from "#provider/access";
import { type InputsOf, KindResource } from "#provider/resource";

export interface MeshRoutesInputs {
  readonly access: HostAccess;
  /** Network of all mesh addresses. */
  readonly network: string;
  /** This host's address in it. */
  readonly source: string;
  /**
   * Interfaces that lead to the network, the preferred one first; the next one takes over when it
   * goes down.
   */
  readonly carriers: readonly string[];
  /** The carriers after the next boot; declared equal to `carriers`. */
  readonly atBoot: readonly string[];
  /**
   * Mesh addresses of the other managed hosts by name; a new preferred carrier must reach them
   * before it takes over.
   */
  readonly peers: Readonly<Record<string, string>>;
  /** Mesh addresses of roaming members, whose own routes come and go with them. */
  readonly roaming: readonly string[];
  /**
   * On a node of an IPv6 cluster, the service network. The kernel needs a route to such an address
   * before kube-proxy can replace it by a pod's, and a host without an IPv6 default route has none.
   * If the route is not the mesh's, a read says which it is. "" on all other hosts.
   */
  readonly services: string;
  /**
   * Undeclared routes and rules for parts of the network, as `ip route` and `ip rule` print them,
   * and its addresses on other interfaces: "address 10.66.0.12/32 on lo".
   */
  readonly exceptions: readonly string[];
}

/**
 * How one host reaches the mesh's network. The host has the same address on every carrier, so
 * connections survive a switch. When the preferred carrier changes, each peer gets a route of its
 * own as soon as the new carrier is proven to reach it; the network's route follows after the last
 * of them. Peers that do not answer within a minute are reported and stay on the old one.
 */
export class MeshRoutes extends KindResource<MeshRoutesInputs> {
  static readonly type = "croft:mesh:MeshRoutes";
  constructor(
    name: string,
    inputs: InputsOf<Omit<MeshRoutesInputs, "exceptions" | "atBoot">>,
    opts?: pulumi.CustomResourceOptions,
  ) {
    super(MeshRoutes.type, name, { ...inputs, atBoot: inputs.carriers, exceptions: [] }, opts);
  }
}
