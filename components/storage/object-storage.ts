import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import type { Site } from "../../inventory/site";
import type { HostAccess } from "../../provider/access";
import { CephObjectStore } from "./kinds/ceph-object-store/resource";
import { CephObjectUser } from "./kinds/ceph-object-user/resource";
import { CephService } from "./kinds/ceph-service/resource";
import { type ObjectKeys, objectKeys } from "./keys";
import { gatewayHosts, objectPools, objectsPort, store } from "./objects";
import { mayEraseCluster, planStorage } from "./plan";
import { renderSpecification } from "./render";

export interface ObjectStorageArgs {
  /** A site with `storage.objects`. */
  readonly site: Site;
  /** All storage hosts. */
  readonly members: readonly HostAccess[];
  readonly cluster: pulumi.Resource;
  /** What must exist before data can be stored. */
  readonly dependsOn: readonly pulumi.Resource[];
}

/**
 * S3-compatible object storage.
 *
 * Creates: the pools; the gateways; a key and a user for each name.
 *
 * Delete stops the gateways and revokes the users' keys. The pools are kept, and with them all
 * buckets, unless `storage.erase` has the site's name.
 */
export class ObjectStorage extends pulumi.ComponentResource {
  static readonly type = "croft:storage:ObjectStorage";
  /** Keys by user; secret. */
  readonly users: Readonly<Record<string, pulumi.Output<ObjectKeys>>>;

  constructor(name: string, args: ObjectStorageArgs, opts?: pulumi.ComponentResourceOptions) {
    super(ObjectStorage.type, name, {}, opts);
    const { site, members, cluster, dependsOn } = args;
    const plan = planStorage(site)!;
    const inside = { parent: this, deletedWith: cluster };
    const erase = mayEraseCluster(site);
    const pool = { copies: plan.copies, minimum: plan.minimumCopies };
    const pools = new CephObjectStore(
      name,
      {
        members,
        store,
        pools: Object.fromEntries(objectPools.map((candidate) => [candidate, pool])),
        erase,
      },
      { ...inside, dependsOn: [...dependsOn], retainOnDelete: !erase },
    );
    const hosts = gatewayHosts(site).map((host) => host.name);
    const gateways = { service: `rgw.${store}`, hosts, port: objectsPort };
    const service = new CephService(
      name,
      {
        members,
        disallowedLeaders: [],
        service: gateways.service,
        hosts,
        specification: renderSpecification(gateways),
      },
      // A gateway would create any missing pools itself.
      { ...inside, dependsOn: [pools] },
    );
    this.users = Object.fromEntries(
      site.storage!.objects!.users.map((user) => {
        const key = new tls.PrivateKey(
          `${name}-${user}`,
          { algorithm: "ED25519" },
          { parent: this },
        );
        const keys = pulumi.secret(key.privateKeyOpenssh.apply(objectKeys));
        new CephObjectUser(
          `${name}-${user}`,
          { members, user, accessKey: keys.accessKey, secretKey: keys.secretKey },
          { ...inside, dependsOn: [service] },
        );
        return [user, keys];
      }),
    );
    this.registerOutputs({ users: this.users });
  }
}
