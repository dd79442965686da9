import * as pulumi from "@pulumi/pulumi";
import { type Host, type Site, withRole } from "../../inventory/site";
import { Service } from "../../provider/kinds/service/resource";
import { sha256 } from "../../provider/text";
import type { ManagedHost } from "../host/managed-host";
import type { KubernetesCluster } from "../kubernetes/kubernetes-cluster";
import type { Mesh } from "../mesh/mesh";
import { ClusterReader } from "./cluster-reader";
import { Grafana } from "./grafana";
import { inMesh, ports } from "../metrics-ports";
import { daemonsOf } from "./daemons";

export interface MonitoringArgs {
  /** A site with a `monitoring` section. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
  /** @default absent: no cluster on this site */
  readonly kubernetes?: KubernetesCluster;
  /** Of Grafana's user "admin"; secret. @default absent: the site has no Grafana */
  readonly grafanaPassword?: pulumi.Output<string>;
}

/** At boot, the mesh may come up after the program, which ends without its address. */
const patient = "[Service]\nRestartSec=5\n";

/**
 * Prometheus and Alertmanager on the monitoring host, and on every host what they measure it by. Their packages and files
 * come with the hosts' own.
 *
 * Creates: the ClusterReader; a service for each program on each host; the Grafana, if the site has it.
 *
 * Delete stops the programs, and keeps their packages and what has been measured.
 */
export class Monitoring extends pulumi.ComponentResource {
  static readonly type = "croft:monitoring:Monitoring";
  /** Prometheus's page, which only members of the mesh can open. */
  readonly url: string;
  /** Grafana's page. @default absent: the site has no Grafana */
  readonly grafana?: string;

  constructor(name: string, args: MonitoringArgs, opts?: pulumi.ComponentResourceOptions) {
    super(Monitoring.type, name, {}, opts);
    const { site, hosts, mesh, kubernetes } = args;
    const watchers = withRole(site, "monitoring");
    // Without its mesh address, a program has nothing to listen on.
    const on = (host: Host, more: readonly pulumi.Resource[] = []) => ({
      parent: this,
      dependsOn: [...hosts[host.name]!.ready, ...mesh.between([host.name]), ...more],
    });

    const reader =
      kubernetes &&
      new ClusterReader(`${name}-kubernetes`, { site, hosts, kubernetes }, { parent: this });
    for (const host of site.hosts) {
      const { access } = hosts[host.name]!;
      for (const { name: program, unitText = "", dropIns, files } of daemonsOf(site, host)) {
        const paths = Object.keys(files);
        new Service(
          `${name}-${host.name}.${program}`,
          {
            access,
            unit: `${program}.service`,
            ...(unitText === ""
              ? { dropIns: { "10-croft.conf": patient, ...dropIns } }
              : { unitText }),
            restartOn: Object.fromEntries(paths.map((path) => [path, sha256(files[path]!)])),
            files: Object.fromEntries(paths.map((path) => [path, path])),
          },
          on(host, program === "prometheus" ? reader?.identities : []),
        );
      }
    }

    const [watcher] = watchers;
    if (site.monitoring?.grafana) {
      const managed = hosts[watcher!.name]!;
      const own = { host: watcher!, managed, password: pulumi.secret(args.grafanaPassword!) };
      this.grafana = new Grafana(`${name}-grafana`, own, { parent: this }).url;
    }
    this.url = `http://${inMesh(watcher!, ports.prometheus)}/`;
    this.registerOutputs({ url: this.url });
  }
}
