import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import type { ArtifactSources } from "../../artifacts/resolve";
import type { Host, Site } from "../../inventory/site";
import { CephClient } from "./kinds/ceph-client/resource";
import { CephCluster } from "./kinds/ceph-cluster/resource";
import { CephFilesystem } from "./kinds/ceph-filesystem/resource";
import { CephHealth } from "./kinds/ceph-health/resource";
import { CephHost } from "./kinds/ceph-host/resource";
import { CephMetrics } from "./kinds/ceph-metrics/resource";
import { CephOsd } from "./kinds/ceph-osd/resource";
import { CephService } from "./kinds/ceph-service/resource";
import type { ManagedHost } from "../host/managed-host";
import type { Mesh } from "../mesh/mesh";
import { storageArtifact } from "./artifacts";
import { fencingCaps } from "./fencing/caps";
import { Fencing } from "./fencing/fencing";
import { fencingClient } from "./fencing/places";
import { fencingHosts } from "./fencing/plan";
import { cephKey, clusterId } from "./keys";
import {
  mayEraseCluster,
  mayEraseDisk,
  osdMemoryTargetBytes,
  planStorage,
  type StoragePlan,
} from "./plan";
import { type ClientFiles, renderClientFiles, renderSpecification } from "./render";
import { ObjectStorage } from "./object-storage";
import { SharedFilesystem } from "./shared-filesystem";
import { StorageHost } from "./storage-host";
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
 * Ceph on the hosts with the role storage, through cephadm, and its one filesystem on every node of the cluster.
 *
 * Creates: keys for the orchestrator and the clients; a StorageHost per host; the CephCluster, created once; the CephHosts,
 * one after another; monitors, managers and metadata servers; a CephOsd per disk; the CephFS; its clients, one for all
 * nodes, one that fences them, and one for each roaming peer; the CephHealth, which waits until Ceph can be used; the
 * CephMetrics, if the site is monitored; the SharedFilesystem; the Fencing, the VirtualDisks and the ObjectStorage, if it has them.
 *
 * Delete unmounts the filesystem everywhere and then destroys the whole cluster. For that, `storage.erase` in the
 * inventory must contain the site's name; otherwise cluster and filesystem are protected, and the preview is refused.
 */
export class CephStorage extends pulumi.ComponentResource {
  static readonly type = "croft:storage:CephStorage";
  /** What users of the filesystem need: it is healthy, mounted, and has its directories. Virtual disks are mounted too. */
  readonly ready: readonly pulumi.Resource[];
  /** What pods and backups also need: no running mount can serve stale data. */
  readonly remounted: pulumi.Resource;
  /** Files of the roaming peers that may mount the filesystem, by name and by path under /etc/ceph/; secret. */
  readonly roaming: Readonly<Record<string, pulumi.Output<ClientFiles>>>;
  /** @default absent: the site has no object storage */
  readonly objects?: ObjectStorage;

  constructor(name: string, args: CephStorageArgs, opts?: pulumi.ComponentResourceOptions) {
    const { site, hosts, artifacts, mesh } = args;
    const plan = planStorage(site);
    if (plan === undefined || site.storage === undefined) throw new Error("a site without storage");
    super(CephStorage.type, name, {}, opts);

    const within = { parent: this };
    const key = (use: string) =>
      new tls.PrivateKey(`${name}-${use}`, { algorithm: "ED25519" }, within);
    const orchestrator = key("orchestrator");
    const publicKey = orchestrator.publicKeyOpenssh.apply((text) => text.trim());
    const clientKey = (use: string) => pulumi.secret(key(use).privateKeyOpenssh.apply(cephKey));
    const fsid = publicKey.apply(clusterId);
    const { filesystem, version } = site.storage;
    const erase = mayEraseCluster(site);
    const members = plan.hosts.map((host) => hosts[host.name]!.access);

    const prepared = Object.fromEntries(
      plan.hosts.map((host) => [
        host.name,
        new StorageHost(
          `${name}-${host.name}`,
          {
            host: hosts[host.name]!,
            artifacts,
            orchestratorKey: publicKey,
            meshNetwork: site.mesh.network,
          },
          within,
        ),
      ]),
    );
    const names = plan.hosts.map((host) => host.name);
    // Each host lists its own dependencies, although the cluster already depends on all of them. When a host leaves, its
    // binaries, the orchestrator's key and the mesh must outlive whatever uses them, and the engine orders deletions only by
    // the dependencies of the deleted resources.
    const prerequisites = (host: Host) => [...prepared[host.name]!.ready, ...mesh.between(names)];
    const cluster = new CephCluster(
      name,
      {
        name: site.name,
        members,
        fsid,
        version,
        image: storageArtifact(artifacts, "ceph", plan.hosts[0]!).url,
        monitorAddresses: Object.fromEntries(plan.hosts.map((h) => [h.name, h.meshAddress])),
        config: plan.config,
        flags: plan.flags,
        sshPrivateKey: pulumi.secret(orchestrator.privateKeyOpenssh),
        sshPublicKey: publicKey,
        disks: Object.fromEntries(plan.hosts.map((h) => [h.name, h.disks])),
        erase,
      },
      {
        parent: this,
        // The first monitor binds to a mesh address, and the second one contacts it there as soon as it starts.
        dependsOn: plan.hosts.flatMap(prerequisites),
        protect: !erase,
      },
    );
    // Deleting the cluster deletes everything inside it. Deleting the parts first would drain one OSD after another.
    const inside = { parent: this, deletedWith: cluster };

    const joined: CephHost[] = [];
    for (const host of plan.hosts) {
      const inputs = { members, fsid, ...hostInputs(plan, host, hosts[host.name]!) };
      // Storage hosts join, change and leave one at a time: two that leave at once could take the last copies.
      const dependsOn = [cluster, ...joined.slice(-1), ...prerequisites(host)];
      joined.push(new CephHost(`${name}-${host.name}`, inputs, { ...inside, dependsOn }));
    }

    // Daemons can only be placed on hosts that the orchestrator knows. The services are created in parallel: the
    // orchestrator deploys daemons on several hosts at once, and requests to it are sent one at a time.
    const onHosts = { ...inside, dependsOn: joined };
    const services = plan.services.map(
      (service) =>
        new CephService(
          `${name}-${service.service}`,
          {
            members,
            disallowedLeaders: [],
            ...service,
            specification: renderSpecification(service),
          },
          onHosts,
        ),
    );
    // OSDs are created in parallel too, since none holds data yet. Later removals wait for the cluster to be healthy
    // again after each one, which the kind itself ensures.
    const osds = plan.hosts.flatMap((host) =>
      host.disks.map(
        (disk) =>
          new CephOsd(
            `${name}-${host.name}.${diskName(disk)}`,
            {
              access: hosts[host.name]!.access,
              members,
              fsid,
              disk,
              erase: mayEraseDisk(site, disk),
            },
            { ...inside, dependsOn: [...joined, ...prerequisites(host)] },
          ),
      ),
    );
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
      // Without OSDs, the pools would wait for ever; so would the filesystem without a metadata server.
      { ...inside, dependsOn: [...services, ...osds], protect: !erase },
    );
    const caps = {
      mds: `allow rw fsname=${filesystem.name}`,
      mon: `allow r fsname=${filesystem.name}`,
      osd: `allow rw tag cephfs data=${filesystem.name}`,
    };
    const clientOf = (
      client: string,
      secret: pulumi.Output<string>,
      own: Readonly<Record<string, string>> = caps,
    ) =>
      new CephClient(
        `${name}-${client}`,
        { members, client, key: secret, caps: own },
        { ...inside, dependsOn: [cluster] },
      );
    const { privateKeyOpenssh: seed } = key("client");
    const nodesKey = pulumi.secret(seed.apply(cephKey));
    const canFence = fencingHosts(site).length > 0;
    const fencingKey = pulumi.secret(seed.apply((text) => cephKey(text, fencingClient)));
    const clients = [
      clientOf(filesystem.name, nodesKey),
      ...(canFence ? [clientOf(fencingClient, fencingKey, fencingCaps(filesystem.name))] : []),
    ];
    this.roaming = Object.fromEntries(
      filesystem.peers.map((peer) => {
        // Each peer has its own client, so that its access can be revoked separately. The dot sets its name apart from the
        // nodes' client and Ceph's own users.
        const own = `${filesystem.name}.${peer}`;
        const ownKey = clientKey(`client-${peer}`);
        clientOf(own, ownKey);
        const files = pulumi
          .all([fsid, ownKey])
          .apply(([cluster, secret]) => renderClientFiles(own, secret, cluster, plan.monitors));
        return [peer, files];
      }),
    );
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

/** The inputs of a CephHost that are specific to its host. */
function hostInputs(plan: StoragePlan, { name, meshAddress, disks }: Host, host: ManagedHost) {
  const admin = plan.administrators.includes(name);
  return {
    access: host.access,
    address: meshAddress,
    labels: [...(admin ? ["_admin"] : []), "_no_autotune_memory"],
    osdMemoryTargetBytes: host.memoryMiB.apply((m) => osdMemoryTargetBytes(m, disks.length)),
  };
}

/** The last part of a disk's path, unique on its host. */
function diskName(disk: string): string {
  return disk.slice(disk.lastIndexOf("/") + 1);
}
