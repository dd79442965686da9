import type * as pulumi from "@pulumi/pulumi";
import type { HostParts, OnHost } from "#provider/host-parts";
import type { PeerSettings } from "../../live/wireguard-peer-file";
import { type InputsOf, KindResource } from "#provider/resource";

export interface MeshPeerInputs {
  /** WireGuard interface, the same on every host: "wg0". */
  readonly interface: string;
  /** The peer's name in the inventory; names its file under /etc/wireguard/<interface>.d/. */
  readonly peer: string;
  /** The peer's settings on each host that has to know it. */
  readonly hosts: HostParts<PeerSettings>;
}

/**
 * One peer as all hosts know it: on each host, a live peer of the running interface and a file that
 * restores it at boot. Changing it never takes an interface down. Delete removes both. There is one
 * resource per peer and not per host, since a leaving peer must be known everywhere until it has
 * left.
 *
 * A host that is no longer declared is not touched: it leaves the mesh, and its own interface takes
 * all its peers with it.
 *
 * The last handshake is read to judge the endpoint, but is no output: an output that differs at
 * every read would make every preview show a refreshed resource.
 */
export class MeshPeer extends KindResource<MeshPeerInputs> {
  static readonly type = "croft:mesh:MeshPeer";
  constructor(
    name: string,
    inputs: InputsOf<Omit<MeshPeerInputs, "hosts">> & {
      readonly hosts: Readonly<Record<string, InputsOf<OnHost<PeerSettings>>>>;
    },
    opts?: pulumi.CustomResourceOptions,
  ) {
    super(MeshPeer.type, name, inputs as InputsOf<MeshPeerInputs>, opts);
  }
}
