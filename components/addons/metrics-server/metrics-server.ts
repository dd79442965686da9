import * as pulumi from "@pulumi/pulumi";
import { type ArtifactSources, foundArtifact } from "#artifacts/resolve";
import { type Site, withRole } from "#inventory/site";
import type { ManagedHost } from "../../host/managed-host";
import { Addon } from "../../kubernetes/kinds/kubernetes-addon/resource";
import type { KubernetesCluster } from "../../kubernetes/kubernetes-cluster";
import { keyedTexts } from "../../kubernetes/render-flannel";
import { renderMetricsServer } from "./render";

export interface MetricsServerArgs {
  /** A site with `kubernetes.metricsServer`. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly kubernetes: KubernetesCluster;
  /** Must have passed `metricsServerArtifactFaults`. */
  readonly artifacts: ArtifactSources;
}

/**
 * metrics-server, from which `kubectl top` and autoscalers get CPU and memory usage.
 *
 * Creates: an Addon with metrics-server.
 *
 * Delete leaves nothing of it in the cluster.
 */
export class MetricsServer extends pulumi.ComponentResource {
  static readonly type = "croft:usage:MetricsServer";

  constructor(name: string, args: MetricsServerArgs, opts?: pulumi.ComponentResourceOptions) {
    super(MetricsServer.type, name, {}, opts);
    const { site, hosts, kubernetes, artifacts } = args;
    const addon = "metrics-server";
    const controlPlanes = withRole(site, "control-plane");
    const members = controlPlanes.map((host) => hosts[host.name]!.access);
    // A registry's digest is the same for all architectures.
    const { url, sha256 } = foundArtifact(artifacts, addon, controlPlanes[0]!.architecture);
    const objects = Object.fromEntries(keyedTexts(renderMetricsServer(`${url}@sha256:${sha256}`)));
    new Addon(
      `${name}-${addon}`,
      { cluster: site.name, addon, members, objects, order: Object.keys(objects) },
      { parent: this, dependsOn: [...kubernetes.ready] },
    );
    this.registerOutputs({});
  }
}
