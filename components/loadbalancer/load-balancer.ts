import * as pulumi from "@pulumi/pulumi";
import type { Site } from "../../inventory/site";
import { HaproxyConfiguration } from "./kinds/haproxy-configuration/resource";
import { HaproxyServer } from "./kinds/haproxy-server/resource";
import { Service } from "../../provider/kinds/service/resource";
import type { ManagedHost } from "../host/managed-host";
import { ownEnvironment } from "../host/unit-environment";
import type { Mesh } from "../mesh/mesh";
import { inMesh, ports } from "../common/metrics-ports";
import { planListeners } from "./plan";
import { ipv6DropIn, renderBalancer } from "./render";

export interface LoadBalancerArgs {
  readonly site: Site;
  /** The host it runs on. */
  readonly host: ManagedHost;
  readonly mesh: Mesh;
  /** The balancer that is changed before this one. @default none: this is the first */
  readonly after?: LoadBalancer;
}

/**
 * haproxy on one host: the API server's port and the ports of the exposed releases.
 *
 * Creates: the configuration; the service; a server for each pair of listener and host behind it.
 *
 * Deleting a server lets it drain first; deleting the balancer restores the package's own
 * configuration.
 */
export class LoadBalancer extends pulumi.ComponentResource {
  static readonly type = "croft:loadbalancer:LoadBalancer";
  /** All resources of the balancer: whatever sends traffic through it depends on them. */
  readonly ready: readonly pulumi.Resource[];
  private readonly servers: { readonly server: string; readonly resource: HaproxyServer }[] = [];

  constructor(name: string, args: LoadBalancerArgs, opts?: pulumi.ComponentResourceOptions) {
    super(LoadBalancer.type, name, {}, opts);
    const { site, host, mesh } = args;
    const { access } = host;
    const listeners = planListeners(site, host.host);
    const monitoring = host.host.roles.includes("load-balancer") ? site.monitoring : undefined;

    const configuration = new HaproxyConfiguration(
      name,
      {
        access,
        text: renderBalancer(listeners, monitoring && inMesh(host.host, ports.balancer)),
        servers: listeners.flatMap((listener) =>
          listener.servers.map((server) => `${listener.name}/${server.name}`),
        ),
      },
      // Balancers change one after another, so that a mistake stops at the first instead of taking
      // all of them down.
      { parent: this, dependsOn: [...host.ready, ...(args.after?.ready ?? [])] },
    );
    const service = new Service(
      name,
      { access, unit: "haproxy.service", dropIns: { ...ownEnvironment(), ...ipv6DropIn } },
      // Without its configuration, haproxy would start with the package's.
      { parent: this, dependsOn: [configuration] },
    );
    for (const listener of listeners) {
      for (const server of listener.servers) {
        const resource = new HaproxyServer(
          `${name}.${listener.name}.${server.name}`,
          {
            access,
            backend: listener.name,
            server: server.name,
            address: server.address,
            port: server.port,
          },
          // If health checks began before the mesh reaches the server, it would start as down. On
          // removal, the mesh stays until the server has drained.
          {
            parent: this,
            dependsOn: [service, ...mesh.between([host.host.name, server.name])],
          },
        );
        this.servers.push({ server: server.name, resource });
      }
    }

    this.ready = [configuration, service, ...this.servers.map((s) => s.resource)];
    this.registerOutputs({});
  }

  /**
   * The balancer's servers on these hosts. A node depends on its own, so it leaves the cluster
   * before the balancer.
   */
  serversOf(hosts: readonly string[]): pulumi.Resource[] {
    return this.servers
      .filter(({ server }) => hosts.includes(server))
      .map(({ resource }) => resource);
  }
}
