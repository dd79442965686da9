import * as pulumi from "@pulumi/pulumi";
import type { Site } from "#inventory/site";
import { Service, startedWith } from "#provider/kinds/service/resource";
import type { ManagedHost } from "../../host/managed-host";
import { FencedNode } from "../kinds/fenced-node/resource";
import { fenceAccessOf, fencingHosts } from "./plan";
import { renderFailoverUnit, renderFencingFiles } from "./render";

export interface FencingArgs {
  /** A site with `fencingHosts`. */
  readonly site: Site;
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  /** The nodes and their mounts, which bring the key that fencing needs. */
  readonly dependsOn: readonly pulumi.Resource[];
}

/**
 * Keeps a node that is given up from writing to the CephFS. The code for that comes with the hosts'
 * own files.
 *
 * Creates: a FencedNode for each node that is declared offline; with `storage.failover`, its
 * service on each control plane.
 *
 * Delete stops the services, and lifts no fence.
 */
export class Fencing extends pulumi.ComponentResource {
  static readonly type = "croft:storage:Fencing";
  /** After these, the pods of offline nodes may start elsewhere. */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: FencingArgs, opts?: pulumi.ComponentResourceOptions) {
    super(Fencing.type, name, {}, opts);
    const { site, hosts } = args;
    const { filesystem, failover } = site.storage!;
    const within = { parent: this, dependsOn: [...args.dependsOn] };
    this.ready = site.hosts.flatMap((host) => {
      const fencing = fenceAccessOf(site, host);
      if (host.state !== "offline" || fencing === undefined) return [];
      const inputs = { node: host.name, filesystem: filesystem.name, fencing };
      return [new FencedNode(`${name}-${host.name}`, inputs, within)];
    });
    if (failover !== undefined)
      for (const host of fencingHosts(site))
        new Service(
          `${name}-${host.name}`,
          {
            access: hosts[host.name]!.access,
            unit: "croft-failover.service",
            unitText: renderFailoverUnit(failover.afterSeconds),
            ...startedWith(renderFencingFiles(site, host)),
          },
          within,
        );
    this.registerOutputs({});
  }
}
