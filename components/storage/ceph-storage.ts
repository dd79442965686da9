import * as pulumi from "@pulumi/pulumi";
import type { ArtifactSources } from "../../artifacts/resolve";
import type { Site } from "../../inventory/site";
import { CephFilesystem } from "./kinds/ceph-filesystem/resource";
import { CephHealth } from "./kinds/ceph-health/resource";
import { CephMetrics } from "./kinds/ceph-metrics/resource";
import type { ManagedHost } from "../host/managed-host";
import type { Mesh } from "../mesh/mesh";
import { createClients } from "./ceph-clients";
import { createCluster, createDaemons } from "./ceph-daemons";
import { Fencing } from "./fencing/fencing";
import { mayEraseCluster, planStorage } from "./plan";
import type { ClientFiles } from "./render";
import { ObjectStorage } from "./object-storage";
import { SharedFilesystem } from "./shared-filesystem";
import { VirtualDisks } from "./virtual-disks";

export interface CephStorageArgs {
  /** A site with a `storage` section. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
  /** Must have passed `storageArtifactFaults`. */
  readonly artifacts: ArtifactSources;
  /** The cluster's nodes. @default absent: the site has no cluster */
  readonly nodes?: readonly pulumi.Resource[];
}

/**
 * Ceph on the hosts with the role storage, through cephadm, and its one filesystem on every node of
 * the cluster.
 *
 * Creates: keys for the orchestrator and the clients; a StorageHost per host; the CephCluster,
 * created once; the CephHosts, one after another; monitors, managers and metadata servers; a
 * CephOsd per disk; the CephFS; its clients, one for all nodes, one that fences them, and one for
 * each roaming peer; the CephHealth, which waits until Ceph can be used; the CephMetrics, if the
 * site is monitored; the SharedFilesystem; the Fencing, the VirtualDisks and the ObjectStorage, if
 * it has them.
 *
 * Delete unmounts the filesystem everywhere and then destroys the whole cluster. For that,
 * `storage.erase` in the inventory must contain the site's name; otherwise cluster and filesystem
 * are protected, and the preview is refused.
 */
export class CephStorage extends pulumi.ComponentResource {
  static readonly type = "croft:storage:CephStorage";
  /**
   * What users of the filesystem need: it is healthy, mounted, and has its directories. Virtual
   * disks are mounted too.
   */
  readonly ready: readonly pulumi.Resource[];
  /** What pods and backups also need: no running mount can serve stale data. */
  readonly remounted: pulumi.Resource;
  /**
   * Files of the roaming peers that may mount the filesystem, by name and by path under /etc/ceph/;
   * secret.
   */
  readonly roaming: Readonly<Record<string, pulumi.Output<ClientFiles>>>;
  /** @default absent: the site has no object storage */
  readonly objects?: ObjectStorage;

  constructor(name: string, args: CephStorageArgs, opts?: pulumi.ComponentResourceOptions) {
    const { site, hosts, mesh } = args;
    const plan = planStorage(site);
    if (plan === undefined || site.storage === undefined) throw new Error("a site without storage");
    super(CephStorage.type, name, {}, opts);

    const within = { parent: this };
    const { filesystem } = site.storage;
    const erase = mayEraseCluster(site);
    const ceph = createCluster(name, args, plan, this);
    const { cluster, members, fsid, inside } = ceph;
    const { services, osds } = createDaemons(name, args, ceph);
    const pool = { copies: plan.copies, minimum: plan.minimumCopies };
    const cephfs = new CephFilesystem(
      `${name}-${filesystem.name}`,
      {
        members,
        filesystem: filesystem.name,
        pools: {
          [`cephfs.${filesystem.name}.meta`]: pool,
          [`cephfs.${filesystem.name}.data`]: pool,
        },
        erase,
      },
      // Without OSDs, the pools would wait for ever; so would the filesystem without a metadata
      // server.
      { ...inside, dependsOn: [...services, ...osds], protect: !erase },
    );
    const { clients, nodesKey, fencingKey, canFence, roaming } = createClients(name, site, ceph);
    this.roaming = roaming;
    const healthy = new CephHealth(
      name,
      { members, gate: "storage" },
      { ...inside, dependsOn: [cephfs] },
    );
    // Enabling the metrics restarts the managers, so it comes after everything that might need one.
    if (site.monitoring !== undefined)
      new CephMetrics(name, { members }, { ...inside, dependsOn: [healthy] });
    const shared = new SharedFilesystem(
      `${name}-${filesystem.name}`,
      {
        site,
        filesystem,
        fsid,
        key: nodesKey,
        fencingKey,
        monitors: plan.monitors,
        hosts: plan.mounts.map((host) => hosts[host.name]!),
        mesh,
        storageHosts: plan.hosts.map((host) => host.name),
        dependsOn: [healthy, ...clients],
        nodes: args.nodes ?? [],
      },
      within,
    );
    this.remounted = shared.remounted;
    const disks = site.storage.virtualDisks?.length
      ? new VirtualDisks(`${name}-disks`, { site, hosts, mesh, members, cluster, healthy }, within)
      : undefined;
    const dependsOn = [...shared.ready, ...(args.nodes ?? [])];
    const fencing = canFence
      ? new Fencing(`${name}-fencing`, { site, hosts, dependsOn }, within)
      : undefined;
    this.ready = [...shared.ready, ...(fencing?.ready ?? []), ...(disks?.ready ?? [])];
    if (site.storage.objects !== undefined)
      this.objects = new ObjectStorage(
        `${name}-objects`,
        { site, members, cluster, dependsOn: osds },
        within,
      );
    this.registerOutputs({ roaming: this.roaming });
  }
}
