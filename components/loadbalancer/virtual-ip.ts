import * as pulumi from "@pulumi/pulumi";
import type { Site } from "../../inventory/site";
import { Service, startedWith } from "../../provider/kinds/service/resource";
import type { ManagedHost } from "../host/managed-host";
import { virtualIpHosts } from "./virtual-ip-hosts";
import { renderKeepalived } from "./render-keepalived";

export interface VirtualIpArgs {
  /** A site whose cluster has an `address`. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
}

/**
 * A virtual IP on the local network, managed by keepalived: one of several hosts has it, and it
 * fails over to another within seconds.
 *
 * Creates: a service on each of these hosts.
 *
 * Delete releases the virtual IP.
 */
export class VirtualIp extends pulumi.ComponentResource {
  static readonly type = "croft:loadbalancer:MovingAddress";

  constructor(name: string, args: VirtualIpArgs, opts?: pulumi.ComponentResourceOptions) {
    super(VirtualIp.type, name, {}, opts);
    const { files, unitText } = renderKeepalived(args.site.kubernetes!.address!);
    for (const host of virtualIpHosts(args.site.hosts)) {
      const { access, ready } = args.hosts[host.name]!;
      new Service(
        `${name}-${host.name}`,
        {
          access,
          unit: "croft-address.service",
          unitText,
          ...startedWith(files),
        },
        { parent: this, dependsOn: [...ready] },
      );
    }
    this.registerOutputs({});
  }
}
