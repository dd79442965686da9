import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import type { Host } from "../../inventory/site";
import type { ManagedHost } from "../host/managed-host";
import { storageArtifact } from "./artifacts";
import type { CephStorageArgs } from "./ceph-storage";
import { clusterId } from "./keys";
import { CephCluster } from "./kinds/ceph-cluster/resource";
import { CephHost } from "./kinds/ceph-host/resource";
import { CephOsd } from "./kinds/ceph-osd/resource";
import { CephService } from "./kinds/ceph-service/resource";
import { mayEraseCluster, mayEraseDisk, osdMemoryTargetBytes, type StoragePlan } from "./plan";
import { renderSpecification } from "./render";
import { StorageHost } from "./storage-host";

/** The cluster, with the inputs and the options that the resources inside it need. */
export type Ceph = ReturnType<typeof createCluster>;

/** Prepares the storage hosts, and bootstraps Ceph. */
export function createCluster(
  name: string,
  args: CephStorageArgs,
  plan: StoragePlan,
  parent: pulumi.Resource,
) {
  const { site, hosts, artifacts, mesh } = args;
  const within = { parent };
  const orchestrator = new tls.PrivateKey(`${name}-orchestrator`, { algorithm: "ED25519" }, within);
  const publicKey = orchestrator.publicKeyOpenssh.apply((text) => text.trim());
  const fsid = publicKey.apply(clusterId);
  const { version } = site.storage!;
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
  // Each host lists its own dependencies, although the cluster already depends on all of them. When
  // a host leaves, its binaries, the orchestrator's key and the mesh must outlive whatever uses
  // them, and the engine orders deletions only by the dependencies of the deleted resources.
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
      parent,
      // The first monitor binds to a mesh address, and the second one contacts it there as soon as
      // it starts.
      dependsOn: plan.hosts.flatMap(prerequisites),
      protect: !erase,
    },
  );
  // Deleting the cluster deletes everything inside it. Deleting the parts first would drain one OSD
  // after another.
  const inside = { parent, deletedWith: cluster };
  return { cluster, plan, members, fsid, inside, prerequisites };
}

/** Adds the hosts to the cluster, and then their monitors, managers, metadata servers and OSDs. */
export function createDaemons(name: string, { site, hosts }: CephStorageArgs, ceph: Ceph) {
  const { cluster, plan, members, fsid, inside, prerequisites } = ceph;
  const joined: CephHost[] = [];
  for (const host of plan.hosts) {
    const inputs = { members, fsid, ...hostInputs(plan, host, hosts[host.name]!) };
    // Storage hosts join, change and leave one at a time: two that leave at once could take the
    // last copies.
    const dependsOn = [cluster, ...joined.slice(-1), ...prerequisites(host)];
    joined.push(new CephHost(`${name}-${host.name}`, inputs, { ...inside, dependsOn }));
  }

  // Daemons can only be placed on hosts that the orchestrator knows. The services are created in
  // parallel: the orchestrator deploys daemons on several hosts at once, and requests to it are
  // sent one at a time.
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
  // OSDs are created in parallel too, since none holds data yet. Later removals wait for the
  // cluster to be healthy again after each one, which the kind itself ensures.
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
  return { services, osds };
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
