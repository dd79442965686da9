import * as pulumi from "@pulumi/pulumi";
import type { Site } from "#inventory/site";
import { File } from "#provider/kinds/file/resource";
import { Service } from "#provider/kinds/service/resource";
import { sha256 } from "#provider/text";
import type { ManagedHost } from "../../host/managed-host";
import type { Mesh } from "../../mesh/mesh";
import { NasExport } from "./kinds/nas-export/resource";
import { planNfs } from "./plan";
import {
  exportsFile,
  renderAutomount,
  renderBind,
  renderExports,
  renderMount,
  renderRemote,
  renderServerDropIn,
  unitOf,
} from "./render";

export interface NfsShareArgs {
  /** A site with an `nfs` section. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
}

/**
 * One host's directory on all nodes, or that of a NAS on all hosts at home.
 * Packages and the list of clients are installed by ManagedHost.
 *
 * Creates: the server's service; on each client an automount and its mount; on the server a mount
 * of the directory itself, if it needs one. With a NAS there is no server to set up, and each
 * client has a NasExport.
 *
 * Delete unmounts, stops the server, and keeps the directory.
 */
export class NfsShare extends pulumi.ComponentResource {
  static readonly type = "croft:nfs:NfsShare";
  /** What users of the directory need. */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: NfsShareArgs, opts?: pulumi.ComponentResourceOptions) {
    const { site, hosts, mesh } = args;
    const plan = planNfs(site);
    if (plan === undefined) throw new Error("a site without NFS");
    super(NfsShare.type, name, {}, opts);
    const { server, mountPoint } = plan;
    const on = (host: string, after: readonly pulumi.Resource[]) => ({
      parent: this,
      dependsOn: [...hosts[host]!.ready, ...after],
    });

    const service =
      server &&
      new Service(
        name,
        {
          access: hosts[server.name]!.access,
          unit: "nfs-server.service",
          dropIns: { "10-croft.conf": renderServerDropIn(plan) },
          restartOn: { clients: sha256(renderExports(plan)) },
          files: { clients: exportsFile },
        },
        on(server.name, []),
      );
    const unit = unitOf(mountPoint, "mount");
    const bound = plan.bound.map(
      ({ name: host }) =>
        new Service(
          `${name}-${host}`,
          { access: hosts[host]!.access, unit, unitText: renderBind(plan) },
          on(host, service ? [service] : []),
        ),
    );
    const mounts = plan.clients.map(({ name: client }) => {
      const { access } = hosts[client]!;
      const after = server && service ? [service, ...mesh.between([client, server.name])] : [];
      // systemd starts no automount without its mount unit. The Service below overrides this file.
      const loadable = new File(
        `${name}-${client}-unit`,
        {
          access,
          path: `/usr/lib/systemd/system/${unit}`,
          content: renderMount(plan),
          deferrable: true,
        },
        on(client, []),
      );
      // Before the mount, since systemd sets up no automount over a directory that is mounted
      // already.
      const onDemand = new Service(
        `${name}-${client}-automount`,
        { access, unit: unitOf(mountPoint, "automount"), unitText: renderAutomount(plan) },
        on(client, [...after, loadable]),
      );
      const exported = { access, nas: plan.source.name, remote: renderRemote(plan), mountPoint };
      // After the automount: a node that the NAS refuses must not have an empty folder to write
      // into.
      const usable = server
        ? onDemand
        : new NasExport(`${name}-${client}`, exported, on(client, [onDemand]));
      return new Service(
        `${name}-${client}`,
        { access, unit, unitText: renderMount(plan), enablement: "disabled" },
        on(client, [usable]),
      );
    });
    this.ready = [...bound, ...mounts];
    this.registerOutputs({});
  }
}
