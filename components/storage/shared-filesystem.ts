import * as pulumi from "@pulumi/pulumi";
import { type Host, isNode, type Site } from "../../inventory/site";
import { fenceAccessOf, fencingHosts } from "./fencing/plan";
import { CephDirectory } from "./kinds/ceph-directory/resource";
import { CephMount } from "./kinds/ceph-mount/resource";
import { CephRemount } from "./kinds/ceph-remount/resource";
import type { ManagedHost } from "../host/managed-host";
import type { Mesh } from "../mesh/mesh";
import type { Filesystem } from "./schema";

export interface SharedFilesystemArgs {
  readonly site: Site;
  readonly filesystem: Filesystem;
  /** Identity of the cluster it lives in. */
  readonly fsid: pulumi.Input<string>;
  /** Key of the client, which has the filesystem's name. A secret. */
  readonly key: pulumi.Input<string>;
  /** Key of the client that fences nodes. A secret. */
  readonly fencingKey: pulumi.Input<string>;
  /** Mesh addresses of the monitors. */
  readonly monitors: readonly string[];
  /** Hosts that mount it. */
  readonly hosts: readonly ManagedHost[];
  readonly mesh: Mesh;
  /** Hosts whose daemons serve it. */
  readonly storageHosts: readonly string[];
  /** What must exist before it can be mounted. */
  readonly dependsOn: readonly pulumi.Resource[];
  /** The cluster's nodes; empty on a site without a cluster. */
  readonly nodes: readonly pulumi.Resource[];
}

/**
 * The CephFS on the hosts that use it.
 *
 * Creates: the mount of each host; the CephRemount; the directories.
 *
 * Delete unmounts and keeps the directories.
 */
export class SharedFilesystem extends pulumi.ComponentResource {
  static readonly type = "croft:storage:SharedFilesystem";
  /** What users of the filesystem need. */
  readonly ready: readonly pulumi.Resource[];
  /**
   * After this, every running mount has the declared options. Unlike `ready`, it depends on the
   * cluster.
   */
  readonly remounted: pulumi.Resource;

  constructor(name: string, args: SharedFilesystemArgs, opts?: pulumi.ComponentResourceOptions) {
    super(SharedFilesystem.type, name, {}, opts);
    const { site, filesystem, monitors, fsid, key, fencingKey, mesh, storageHosts } = args;
    const mounts = args.hosts.map(({ host, access, ready }) => {
      const fencing = fenceAccessOf(site, host);
      return new CephMount(
        `${name}-${host.name}`,
        {
          access,
          fsid,
          filesystem: filesystem.name,
          client: filesystem.name,
          key,
          monitors,
          mountPoint: filesystem.mountPoint,
          ...(fencing && { fencing }),
          ...(fencingHosts(site).includes(host) && { fencingKey }),
        },
        {
          parent: this,
          // A mount would hang until the filesystem is served. On removal, it is unmounted before
          // the mesh goes.
          dependsOn: [...ready, ...args.dependsOn, ...mesh.between([host.name, ...storageHosts])],
        },
      );
    });
    const having = (wanted: (host: Host) => boolean) =>
      args.hosts.filter(({ host }) => wanted(host));
    this.remounted = new CephRemount(
      name,
      {
        filesystem: filesystem.name,
        mountPoint: filesystem.mountPoint,
        hosts: args.hosts.map(({ access }) => access),
        nodes: having(isNode).map(({ host }) => host.name),
        controlPlanes: having(({ roles }) => roles.includes("control-plane")).map(
          ({ access }) => access,
        ),
      },
      // The update of a node would uncordon it in the middle of its remount.
      { parent: this, dependsOn: [...mounts, ...args.nodes] },
    );
    const directories: CephDirectory[] = [];
    for (const [path, { owner }] of Object.entries(filesystem.directories))
      directories.push(
        new CephDirectory(
          `${name}-${path}`,
          {
            members: args.hosts.map(({ access }) => access),
            mountPoint: filesystem.mountPoint,
            path,
            owner,
          },
          // Directories are created through a mount, parents first: a missing parent would be
          // created with root as its owner.
          { parent: this, dependsOn: [...mounts, ...directories.slice(-1)] },
        ),
      );
    this.ready = [...mounts, ...directories];
    this.registerOutputs({});
  }
}
