import * as pulumi from "@pulumi/pulumi";
import type { ManagedHost } from "#components/host/managed-host";
import { sharedFilesOf } from "#components/data/shared-files";
import type { Site } from "#inventory/site";
import { File } from "#provider/kinds/file/resource";

export interface BannerArgs {
  /** The compiler knows the section of a layer that is really in the list. */
  readonly site: Site & { readonly banner?: { readonly text: string } };
  readonly hosts: Readonly<Record<string, ManagedHost>>;
}

/**
 * Greets those who log in, and says where the shared files are. Creates: /etc/motd on every host.
 * Delete removes it.
 */
export class Banner extends pulumi.ComponentResource {
  static readonly type = "croft:banner:Banner";

  constructor(name: string, { site, hosts }: BannerArgs, opts?: pulumi.ComponentResourceOptions) {
    super(Banner.type, name, {}, opts);
    for (const { host, access, ready } of Object.values(hosts)) {
      const shared = sharedFilesOf(site).filter((files) => files.hosts.includes(host));
      const lines = [site.banner!.text, ...shared.map(({ mountPoint }) => `See ${mountPoint}.`)];
      const file = { access, path: "/etc/motd", content: `${lines.join("\n")}\n` };
      new File(`${name}-${host.name}`, file, { parent: this, dependsOn: [...ready] });
    }
    this.registerOutputs({});
  }
}
