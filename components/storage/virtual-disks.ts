import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import type { Site } from "../../inventory/site";
import { accessOf, type HostAccess } from "../../provider/access";
import type { ManagedHost } from "../host/managed-host";
import type { Mesh } from "../mesh/mesh";
import { cephKey } from "./keys";
import { CephClient } from "./kinds/ceph-client/resource";
import { CephDiskImage } from "./kinds/ceph-disk-image/resource";
import { CephDiskMount } from "./kinds/ceph-disk-mount/resource";
import { CephDiskPool } from "./kinds/ceph-disk-pool/resource";
import { diskPool } from "./live/disk-names";
import { declaredPoolDefaults } from "./live/kept-pools";
import { mayEraseCluster, mayEraseDisk, planStorage } from "./plan";

export interface VirtualDisksArgs {
  /** A site with `storage.virtualDisks`. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
  /** All storage hosts. */
  readonly members: readonly HostAccess[];
  readonly cluster: pulumi.Resource;
  /** What must exist before data can be stored. */
  readonly healthy: pulumi.Resource;
}

/**
 * Disks from the cluster, each on one host.
 *
 * Creates: the pool; for each disk its image, a key, the client of its host, and the mount.
 *
 * Delete unmounts and revokes the keys. An image is kept unless `storage.erase` has its name or the
 * site's, and the pool as long as it has one.
 */
export class VirtualDisks extends pulumi.ComponentResource {
  static readonly type = "croft:storage:VirtualDisks";
  /** The mounts. */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: VirtualDisksArgs, opts?: pulumi.ComponentResourceOptions) {
    super(VirtualDisks.type, name, {}, opts);
    const { site, hosts, mesh, members, cluster, healthy } = args;
    const { copies, minimumCopies, monitors } = planStorage(site)!;
    const disks = site.storage!.virtualDisks!.map((disk) => ({
      ...disk,
      erase: mayEraseCluster(site) || mayEraseDisk(site, disk.name),
    }));
    const inside = { parent: this, deletedWith: cluster };
    const pools = { [diskPool]: { copies, minimum: minimumCopies } };
    const pool = new CephDiskPool(
      name,
      { members, pools, ...declaredPoolDefaults(pools) },
      { ...inside, dependsOn: [healthy], retainOnDelete: disks.some(({ erase }) => !erase) },
    );
    this.ready = disks.map(({ name: disk, host, sizeGiB, mountPoint, erase }) => {
      const own = `${name}-${disk}`;
      const { access, ready } = hosts[host]!;
      const image = new CephDiskImage(
        own,
        { members, disk, sizeGiB, host, hostAway: access.offline === true, erase },
        { ...inside, dependsOn: [pool], retainOnDelete: !erase },
      );
      // Each host has its own Ceph client, so that a host that was offline when it lost the disk
      // cannot take it back at its next boot.
      const client = `disk.${disk}.${host}`;
      const seed = new tls.PrivateKey(own, { algorithm: "ED25519" }, { parent: this });
      const key = pulumi.secret(seed.privateKeyOpenssh.apply((text) => cephKey(text, host)));
      const caps = { mon: "profile rbd", osd: `profile rbd pool=${diskPool} namespace=${disk}` };
      const granted = new CephClient(
        `${own}.${host}`,
        { members, client, key, caps },
        { ...inside, dependsOn: [image] },
      );
      const others = site.hosts.filter((other) => other.name !== host).map(accessOf);
      // Without the mesh, it could be neither mounted nor unmounted.
      const links = mesh.between([host, ...members.map((member) => member.host)]);
      return new CephDiskMount(
        own,
        { access, members, others, disk, client, key, monitors, mountPoint, sizeGiB },
        { parent: this, dependsOn: [...ready, ...links, image, granted] },
      );
    });
    this.registerOutputs({});
  }
}
