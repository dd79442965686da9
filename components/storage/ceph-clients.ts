import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import type { Site } from "../../inventory/site";
import type { Ceph } from "./ceph-daemons";
import { fencingCaps } from "./fencing/caps";
import { fencingClient } from "./fencing/places";
import { fencingHosts } from "./fencing/plan";
import { cephKey } from "./keys";
import { CephClient } from "./kinds/ceph-client/resource";
import { renderClientFiles } from "./render";

/**
 * The clients of the CephFS, with their keys: one for all nodes, one that fences them, and one for
 * each roaming peer.
 */
export function createClients(name: string, site: Site, ceph: Ceph) {
  const { cluster, plan, members, fsid, inside } = ceph;
  const { filesystem } = site.storage!;
  const key = (use: string) =>
    new tls.PrivateKey(`${name}-${use}`, { algorithm: "ED25519" }, { parent: inside.parent });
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
  const roaming = Object.fromEntries(
    filesystem.peers.map((peer) => {
      // Each peer has its own client, so that its access can be revoked separately. The dot sets
      // its name apart from the nodes' client and Ceph's own users.
      const own = `${filesystem.name}.${peer}`;
      const ownKey = pulumi.secret(key(`client-${peer}`).privateKeyOpenssh.apply(cephKey));
      clientOf(own, ownKey);
      const files = pulumi
        .all([fsid, ownKey])
        .apply(([cluster, secret]) => renderClientFiles(own, secret, cluster, plan.monitors));
      return [peer, files];
    }),
  );
  return { clients, nodesKey, fencingKey, canFence, roaming };
}
