import * as pulumi from "@pulumi/pulumi";
import type { HostAccess } from "#provider/access";
import { place, ROOT } from "../../live/crush";
import { type InputsOf, KindResource } from "#provider/resource";

export interface CephOsdInputs {
  readonly access: HostAccess;
  readonly members: readonly HostAccess[];
  /** Identity of the cluster: a disk of another one is refused. */
  readonly fsid: string;
  /** /dev/disk/by-id/... */
  readonly disk: string;
  /** The OSD's UUID as last read from the disk, kept in case the disk fails. Declared "". */
  readonly uuid: string;
  /** True: its daemon runs, and the disk can be read. */
  readonly up: boolean;
  /** True: data is placed on it. */
  readonly in: boolean;
  /** 0 to 1: the fraction of its weight that counts. */
  readonly reweight: number;
  /** "size": its weight in the CRUSH map is the disk's size in TiB, by Ceph's own convention. */
  readonly weight: string;
  /**
   * Its place in the CRUSH map, by which Ceph spreads copies over hosts: "root=default host=node1",
   * its own host.
   */
  readonly location: string;
  /**
   * Declared "as made"; a read reports if the monitors do not know its key, or give it other
   * capabilities.
   */
  readonly key: string;
  /** True: the inventory allows delete to empty the disk as well. */
  readonly erase: boolean;
}

/**
 * One disk that holds data of the cluster. A disk that is not empty is refused. The OSD is created
 * once and then unmanaged, so that a zapped disk does not become an OSD again by itself. Delete
 * drains it first, which needs space on others.
 */
export class CephOsd extends KindResource<CephOsdInputs> {
  static readonly type = "croft:storage:CephOsd";
  /** Number of the OSD in its cluster. */
  declare readonly osd: pulumi.Output<number>;

  constructor(
    name: string,
    inputs: InputsOf<Pick<CephOsdInputs, "access" | "members" | "fsid" | "disk" | "erase">>,
    opts?: pulumi.CustomResourceOptions,
  ) {
    const location = pulumi.output(inputs.access).apply(({ host }) => place(ROOT, host));
    const fixed = {
      uuid: "",
      up: true,
      in: true,
      reweight: 1,
      weight: "size",
      location,
      key: "as made",
    };
    super(CephOsd.type, name, { ...fixed, ...inputs }, opts, ["osd"]);
  }
}
