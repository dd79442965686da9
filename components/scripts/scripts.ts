import * as pulumi from "@pulumi/pulumi";
import type { Site } from "../../inventory/site";
import type { ManagedHost } from "../host/managed-host";
import { HostCommand } from "./host-command";
import { planScripts } from "./plan";

export interface ScriptsArgs {
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  /** What scripts may use besides their host: the mesh and the shared files. */
  readonly prerequisites: readonly pulumi.Resource[];
}

/**
 * The owner's own scripts. The files that undo them are written by ManagedHost.
 *
 * Creates: a command for each script on each of its hosts.
 *
 * Delete runs their `delete`.
 */
export class Scripts extends pulumi.ComponentResource {
  static readonly type = "croft:scripts:Scripts";

  constructor(name: string, args: ScriptsArgs, opts?: pulumi.ComponentResourceOptions) {
    super(Scripts.type, name, {}, opts);
    const { site, hosts, prerequisites } = args;
    for (const host of site.hosts) {
      // One after another: a script may need those before it, and apt does not run twice at a time.
      let dependsOn = [...hosts[host.name]!.ready, ...prerequisites];
      for (const script of planScripts(site, host)) {
        const after = { parent: this, dependsOn };
        dependsOn = [new HostCommand(`${script.name}@${host.name}`, { host, script }, after)];
      }
    }
    this.registerOutputs({});
  }
}
