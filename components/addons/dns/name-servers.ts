import * as pulumi from "@pulumi/pulumi";
import type { Site } from "#inventory/site";
import { Service } from "#provider/kinds/service/resource";
import { sha256 } from "#provider/text";
import type { ManagedHost } from "../../host/managed-host";
import type { Mesh } from "../../mesh/mesh";
import { planDns, planPeerDns } from "./plan";
import { dnsPaths, renderDnsFiles, renderDnsUnit } from "./render";
import { peerDnsPaths, peerDnsUnit, peerDnsUnitName, renderPeerDnsFiles } from "./render-peers";

export interface NameServersArgs {
  /** A site with a `dns` section. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
  /**
   * What gets the certificate for the web apps' names. The servers keep their former records until
   * then. @default none
   */
  readonly certified?: readonly pulumi.Resource[];
}

/**
 * The site's DNS servers. Package and configuration are installed by ManagedHost.
 *
 * Creates: a service on each of their hosts, one after another; and a second one on each, if the
 * site has peers that may be away.
 *
 * Delete stops them.
 */
export class NameServers extends pulumi.ComponentResource {
  static readonly type = "croft:dns:NameServers";
  /** The addresses for the router to hand out by DHCP, by host. */
  readonly addresses: Readonly<Record<string, string>>;
  /** The DNS servers and the search domain of each peer that may be away, by name. */
  readonly roaming: Readonly<Record<string, readonly string[]>> = {};
  /** What clients that query through the mesh depend on. */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: NameServersArgs, opts?: pulumi.ComponentResourceOptions) {
    const plan = planDns(args.site);
    if (plan === undefined) throw new Error("a site without DNS");
    super(NameServers.type, name, {}, opts);

    const { certified = [] } = args;
    const services: Service[] = [];
    for (const server of plan.servers) {
      const { access, ready } = args.hosts[server.name]!;
      const files = renderDnsFiles(plan, server);
      services.push(
        new Service(
          `${name}-${server.name}`,
          {
            access,
            unit: "croft-dns.service",
            unitText: renderDnsUnit(plan),
            restartOn: {
              configuration: sha256(files[dnsPaths.configuration]!),
              script: sha256(files[dnsPaths.script]!),
            },
            files: dnsPaths,
          },
          // Never both at once: if one does not start again, the other still answers.
          { parent: this, dependsOn: [...ready, ...certified, ...services.slice(-1)] },
        ),
      );
    }
    const forPeers = planPeerDns(args.site);
    if (forPeers !== undefined) {
      let before: Service[] = [];
      for (const server of plan.servers) {
        const { access, ready } = args.hosts[server.name]!;
        const files = renderPeerDnsFiles(forPeers, server);
        const restartOn = {
          configuration: sha256(files[peerDnsPaths.configuration]!),
          rules: sha256(files[peerDnsPaths.rules]!),
        };
        const unit = { unit: peerDnsUnitName, unitText: peerDnsUnit };
        before = [
          new Service(
            `${name}-${server.name}.peers`,
            { access, ...unit, restartOn, files: peerDnsPaths },
            { parent: this, dependsOn: [...ready, ...certified, ...before] },
          ),
        ];
      }
      this.roaming = Object.fromEntries(
        forPeers.peers.map((peer) => [peer.name, forPeers.resolver]),
      );
    }
    this.addresses = Object.fromEntries(
      plan.servers.map((server) => [server.name, server.address]),
    );
    this.ready = [...services, ...args.mesh.between(Object.keys(this.addresses))];
    this.registerOutputs({ addresses: this.addresses });
  }
}
