import type { Provider } from "@pulumi/kubernetes/provider";
import * as pulumi from "@pulumi/pulumi";
import { type Host, type Site, withRole } from "#inventory/site";
import { File } from "#provider/kinds/file/resource";
import { Service, startedWith } from "#provider/kinds/service/resource";
import type { ManagedHost } from "../../host/managed-host";
import type { KubernetesCluster } from "../../kubernetes/kubernetes-cluster";
import type { Mesh } from "../../mesh/mesh";
import type { Secrets } from "../../common/secrets";
import { ClusterReader } from "./cluster-reader";
import { Grafana } from "./grafana";
import { inMesh, ports } from "../../common/metrics-ports";
import { renderRules } from "./alerts";
import { receiverSettings } from "./alerts-schema";
import { configuration, daemonsOf } from "./daemons";
import { AlertRules } from "./kinds/alert-rules/resource";
import { grafanaPasswordSetting } from "./plan";
import { PodAccess } from "./pod-access";
import { renderSecret, secretReceivers, secretsFolder } from "./receivers";
import { scrapedContainers } from "./targets";
import { upsDashboard } from "./ups";

export interface MonitoringArgs {
  /** A site with a `monitoring` section. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
  /** @default absent: no cluster on this site */
  readonly kubernetes?: KubernetesCluster;
  /** Must have passed `receiverFaults` and `grafanaFaults`. */
  readonly secrets: Secrets;
  /** The cluster's provider, and the releases by name. @default absent: the site has no releases */
  readonly applications?: {
    readonly provider: Provider;
    readonly releases: ReadonlyMap<string, pulumi.Resource>;
  };
}

/** At boot, the mesh may come up after the daemon, which exits if it cannot bind to its address. */
const restartDelay = "[Service]\nRestartSec=5\n";

/**
 * Prometheus and Alertmanager on the monitoring host, and exporters on every host. Their packages
 * and files come with the hosts' own.
 *
 * Creates: the ClusterReader; the PodAccess; on the monitoring host, a file for each receiver's
 * secret and the owner's AlertRules; a service for each daemon on each host; the Grafana, if the
 * site has it.
 *
 * Delete stops the daemons, and keeps their packages and the collected metrics.
 */
export class Monitoring extends pulumi.ComponentResource {
  static readonly type = "croft:monitoring:Monitoring";
  /** URL of Prometheus's web UI, which only members of the mesh can open. */
  readonly url: string;
  /** Grafana's URL. @default absent: the site has no Grafana */
  readonly grafana?: string;

  constructor(name: string, args: MonitoringArgs, opts?: pulumi.ComponentResourceOptions) {
    super(Monitoring.type, name, {}, opts);
    const { site, hosts, mesh, kubernetes } = args;
    const monitoringHosts = withRole(site, "monitoring");
    // Without its mesh address, a daemon has nothing to listen on.
    const on = (host: Host, more: readonly pulumi.Resource[] = []) => ({
      parent: this,
      dependsOn: [...hosts[host.name]!.ready, ...mesh.between([host.name]), ...more],
    });

    const reader =
      kubernetes &&
      new ClusterReader(`${name}-kubernetes`, { site, hosts, kubernetes }, { parent: this });
    if (args.applications && scrapedContainers(site).length > 0)
      new PodAccess(`${name}-pods`, { site, ...args.applications }, { parent: this });
    const { rules } = site.monitoring!;
    const content = rules && renderRules("own", rules);
    for (const host of site.hosts) {
      const { access } = hosts[host.name]!;
      const isMonitoring = monitoringHosts.includes(host);
      const secrets = isMonitoring ? this.receiverSecrets(name, hosts[host.name]!, args) : [];
      const own = isMonitoring && content ? { [configuration.rules]: content } : {};
      const ruleFiles = Object.entries(own).map(
        ([path, content]) =>
          new AlertRules(`${name}-${host.name}`, { access, path, content }, on(host)),
      );
      const needs: Record<string, readonly pulumi.Resource[]> = {
        prometheus: [...(reader?.identities ?? []), ...ruleFiles],
        "prometheus-alertmanager": secrets,
      };
      for (const { name: daemon, unitText = "", dropIns, ...rest } of daemonsOf(site, host)) {
        const files = { ...rest.files, ...(daemon === "prometheus" && own) };
        new Service(
          `${name}-${host.name}.${daemon}`,
          {
            access,
            unit: `${daemon}.service`,
            ...(unitText === ""
              ? { dropIns: { "10-croft.conf": restartDelay, ...dropIns } }
              : { unitText }),
            ...startedWith(files),
          },
          on(host, needs[daemon]),
        );
      }
    }

    const [monitoringHost] = monitoringHosts;
    if (site.monitoring?.grafana) {
      const managed = hosts[monitoringHost!.name]!;
      const own = {
        host: monitoringHost!,
        managed,
        moreDashboards: site.ups ? [upsDashboard] : [],
        password: pulumi.secret(args.secrets.get(grafanaPasswordSetting)!),
      };
      this.grafana = new Grafana(`${name}-grafana`, own, { parent: this }).url;
    }
    this.url = `http://${inMesh(monitoringHost!, ports.prometheus)}/`;
    this.registerOutputs({ url: this.url });
  }

  /** They are read for each notification, so a change restarts nothing. */
  private receiverSecrets(
    name: string,
    { access, host, ready }: ManagedHost,
    { site, secrets }: MonitoringArgs,
  ): File[] {
    const receivers = site.monitoring!;
    return secretReceivers(receivers).map((receiver) => {
      const content = pulumi
        .secret(secrets.get(receiverSettings[receiver])!)
        .apply((secret) => renderSecret(receivers, receiver, secret));
      const file = { path: `${secretsFolder}/${receiver}`, content, sensitive: true };
      return new File(
        `${name}-${host.name}.${receiver}`,
        { access, ...file, owner: "root:prometheus", mode: "0640" },
        // The package creates the group.
        { parent: this, dependsOn: [...ready] },
      );
    });
  }
}
