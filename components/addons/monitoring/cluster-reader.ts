import * as pulumi from "@pulumi/pulumi";
import { type Site, withRole } from "#inventory/site";
import { File } from "#provider/kinds/file/resource";
import type { ManagedHost } from "../../host/managed-host";
import { Addon } from "../../kubernetes/kinds/kubernetes-addon/resource";
import type { KubernetesCluster } from "../../kubernetes/kubernetes-cluster";
import { keyedTexts } from "../../kubernetes/render-flannel";
import { renderPodsRbac } from "./pods";
import { clusterIdentity } from "./render";

export interface ClusterReaderArgs {
  readonly kubernetes: KubernetesCluster;
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
}

/**
 * Kubernetes itself lets this group read metrics and health, and nothing else.
 * @see kubernetes.io, "Using RBAC Authorization"
 */
const group = "system:monitoring";
export const monitoringUser = "croft-monitoring";

/**
 * Lets Prometheus read the cluster's metrics and list its pods.
 *
 * Creates: a client certificate for the API; a file with it on each monitoring host; an Addon with
 * the RBAC objects that let it list pods.
 */
export class ClusterReader extends pulumi.ComponentResource {
  static readonly type = "croft:monitoring:ClusterReader";
  /**
   * The certificate files. If Prometheus starts without one, it skips the jobs that need it until
   * it is restarted.
   */
  readonly identities: readonly pulumi.Resource[];

  constructor(name: string, args: ClusterReaderArgs, opts?: pulumi.ComponentResourceOptions) {
    super(ClusterReader.type, name, {}, opts);
    const { site, hosts, kubernetes } = args;
    const { authorities } = kubernetes;
    const { certificate, key } = authorities.client(name, monitoringUser, group);
    const content = pulumi.secret(pulumi.concat(certificate, key, authorities.authority));
    const file = { path: clusterIdentity, content, mode: "0400", sensitive: true };
    const monitoringHosts = withRole(site, "monitoring").map((host) => hosts[host.name]!);
    this.identities = monitoringHosts.map(
      ({ access, host, ready }) =>
        new File(
          `${name}-${host.name}`,
          { access, ...file, owner: "prometheus:prometheus" },
          // The package creates the user.
          { parent: this, dependsOn: [...ready] },
        ),
    );
    const members = withRole(site, "control-plane").map((host) => hosts[host.name]!.access);
    const objects = Object.fromEntries(keyedTexts(renderPodsRbac(monitoringUser, site)));
    new Addon(
      name,
      { cluster: site.name, addon: "monitoring", members, objects, order: Object.keys(objects) },
      { parent: this, dependsOn: [...kubernetes.ready] },
    );
    this.registerOutputs({});
  }
}
