import * as pulumi from "@pulumi/pulumi";
import type { Site } from "../../inventory/site";
import { File } from "../../provider/kinds/file/resource";
import { Service } from "../../provider/kinds/service/resource";
import { sha256 } from "../../provider/text";
import type { ManagedHost } from "../host/managed-host";
import type { Secrets } from "../common/secrets";
import { endpointHostOf } from "./endpoint";
import { dynamicDnsSetting } from "./endpoint-schema";
import {
  dynamicDnsFile,
  dynamicDnsUnit,
  dynamicDnsUser,
  renderDynamicDns,
} from "./render-dynamic-dns";

export interface DynamicDnsArgs {
  /** A site with `mesh.dynamicDns`. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  /** Must have passed `dynamicDnsFaults`. */
  readonly secrets: Secrets;
}

/**
 * Keeps the name of `mesh.endpoint` pointing at the router.
 *
 * Creates: inadyn's configuration and service, on the host that the router forwards to.
 *
 * Delete removes both. The provider keeps the last address.
 */
export class DynamicDnsClient extends pulumi.ComponentResource {
  static readonly type = "croft:mesh:DynamicDnsClient";

  constructor(name: string, args: DynamicDnsArgs, opts?: pulumi.ComponentResourceOptions) {
    super(DynamicDnsClient.type, name, {}, opts);
    const { address, dynamicDns } = args.site.mesh.endpoint!;
    const { access, ready, host } = args.hosts[endpointHostOf(args.site)!.name]!;
    const content = pulumi
      .secret(args.secrets.get(dynamicDnsSetting)!)
      .apply((password) => renderDynamicDns(address, dynamicDns!, password));
    const file = new File(
      `${name}-${host.name}`,
      {
        access,
        path: dynamicDnsFile,
        content,
        owner: `root:${dynamicDnsUser}`,
        mode: "0640",
        sensitive: true,
      },
      { parent: this, dependsOn: [...ready] },
    );
    new Service(
      `${name}-${host.name}`,
      {
        access,
        unit: "croft-dynamic-dns.service",
        unitText: dynamicDnsUnit,
        restartOn: content.apply((text) => ({ configuration: sha256(text) })),
        files: { configuration: dynamicDnsFile },
      },
      { parent: this, dependsOn: [file] },
    );
    this.registerOutputs({});
  }
}
