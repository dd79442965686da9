import type * as pulumi from "@pulumi/pulumi";
import type { HostParts, OnHost } from "#provider/host-parts";
import { type InputsOf, KindResource } from "#provider/resource";
import type { TincFiles } from "../../live/tinc-facts";

export interface TincPeerInputs {
  /** Name of tinc's network: /etc/tinc/<network>/. */
  readonly network: string;
  /** Its interface on the hosts: "tinc0". */
  readonly interface: string;
  /** The peer's name in the inventory. */
  readonly peer: string;
  /** The peer's settings on each host that has to know it. */
  readonly hosts: HostParts<TincPeerSettings>;
}

export interface TincPeerSettings {
  /** The peer's files by path under /etc/tinc/<network>/. */
  readonly files: TincFiles;
  /** Whether the running daemon has read them. */
  readonly loaded: boolean;
}

/**
 * One peer as the tinc of all hosts knows it: its host file, whether this host connects to it, and
 * what to do when it comes and goes. Applied by a reload, for which tinc drops only its connection
 * to this peer. Delete removes the files and thereby the peer. A host that is no longer declared is
 * not touched, as with MeshPeer.
 */
export class TincPeer extends KindResource<TincPeerInputs> {
  static readonly type = "croft:mesh:TincPeer";
  constructor(
    name: string,
    inputs: InputsOf<Omit<TincPeerInputs, "hosts">> & {
      readonly hosts: Readonly<Record<string, InputsOf<OnHost<TincPeerSettings>>>>;
    },
    opts?: pulumi.CustomResourceOptions,
  ) {
    super(TincPeer.type, name, inputs as InputsOf<TincPeerInputs>, opts);
  }
}
