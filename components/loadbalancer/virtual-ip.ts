import * as pulumi from "@pulumi/pulumi";
import type { Site } from "../../inventory/site";
import { Service } from "../../provider/kinds/service/resource";
import { sha256 } from "../../provider/text";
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
 * An address on the local network that one of several hosts has, and another takes over within seconds.
 *
 * Creates: a service on each of these hosts.
 *
 * Delete gives the address up.
 */
export class VirtualIp extends pulumi.ComponentResource {
  static readonly type = "croft:loadbalancer:MovingAddress";

  constructor(name: string, args: VirtualIpArgs, opts?: pulumi.ComponentResourceOptions) {
    super(VirtualIp.type, name, {}, opts);
    const { files, unitText } = renderKeepalived(args.site.kubernetes!.address!);
    const paths = Object.keys(files);
    for (const holder of virtualIpHosts(args.site.hosts)) {
      const { access, ready } = args.hosts[holder.name]!;
      new Service(
        `${name}-${holder.name}`,
        {
          access,
          unit: "croft-address.service",
          unitText,
          restartOn: Object.fromEntries(paths.map((path) => [path, sha256(files[path]!)])),
          files: Object.fromEntries(paths.map((path) => [path, path])),
        },
        { parent: this, dependsOn: [...ready] },
      );
    }
    this.registerOutputs({});
  }
}
