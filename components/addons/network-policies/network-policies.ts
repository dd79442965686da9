import * as pulumi from "@pulumi/pulumi";
import { type ArtifactSources, foundArtifact } from "#artifacts/resolve";
import { isNode, type Site, withRole } from "#inventory/site";
import { Service } from "#provider/kinds/service/resource";
import { collapsed } from "#provider/resource";
import type { ManagedHost } from "../../host/managed-host";
import { Addon } from "../../kubernetes/kinds/kubernetes-addon/resource";
import type { KubernetesCluster } from "../../kubernetes/kubernetes-cluster";
import { keyedTexts, type Named } from "../../kubernetes/render-flannel";
import { enforcer } from "../../kubernetes/policy-enforcer";
import { Connections } from "./kinds/connections/resource";
import { Enforcement } from "./kinds/enforcement/resource";
import { unit, unitText } from "./node-rules";
import { planPolicies } from "./plan";
import { renderEnforcer } from "./render-enforcer";
import { policiesName, renderPolicies } from "./render-policies";
import { blockedWarnings, openChartWarnings } from "./warnings";

export interface NetworkPoliciesArgs {
  /** A site with `kubernetes.networkPolicies`. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly kubernetes: KubernetesCluster;
  /** Must have passed `enforcerArtifactFaults`. */
  readonly artifacts: ArtifactSources;
}

/**
 * The enforcement of NetworkPolicies, and the policies of releases.
 *
 * Creates: a Service with packet filter rules on each node; an Addon with kube-network-policies; an
 * Enforcement for each node; the Connections; an Addon with the policies of each isolated release.
 *
 * Delete leaves no rule on the nodes, and keeps the releases and their namespaces.
 */
export class NetworkPolicies extends pulumi.ComponentResource {
  static readonly type = "croft:network-policies:NetworkPolicies";
  /**
   * What releases wait for: no pod should start without its policy, and one may need a changed
   * policy to become ready.
   */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: NetworkPoliciesArgs, opts?: pulumi.ComponentResourceOptions) {
    super(NetworkPolicies.type, name, {}, opts);
    const { site, hosts, kubernetes, artifacts } = args;
    for (const text of [...blockedWarnings(site), ...openChartWarnings(site)])
      void pulumi.log.warn(text, this);
    const after = (dependsOn: readonly pulumi.Resource[]) => ({
      parent: this,
      dependsOn: [...dependsOn],
    });
    const nodes = site.hosts.filter(isNode).map((host) => hosts[host.name]!);
    const controlPlanes = withRole(site, "control-plane");
    const members = controlPlanes.map((host) => hosts[host.name]!.access);
    const inputsOf = (addon: string, rendered: readonly Named[]) => {
      const objects = Object.fromEntries(keyedTexts(rendered));
      return { cluster: site.name, addon, members, objects, order: Object.keys(objects) };
    };

    const plans = planPolicies(site);
    const { podNetwork, serviceNetwork } = site.kubernetes!;
    const checked = new Connections(
      name,
      {
        isolated: plans.map(({ release }) => release).sort(),
        policies: collapsed(plans),
        namespaces: Object.fromEntries(
          site.releases.map((release) => [release.name, release.namespace]),
        ),
        workers: collapsed(withRole(site, "worker").map((host) => hosts[host.name]!.access)),
        clusterNetworks: [podNetwork, serviceNetwork],
      },
      after(kubernetes.ready),
    );
    const units = nodes.map(
      ({ host, access }) =>
        new Service(`${name}-${host.name}`, { access, unit, unitText }, after(kubernetes.ready)),
    );
    // A registry's digest is the same for all architectures.
    const { url, sha256 } = foundArtifact(artifacts, enforcer.name, controlPlanes[0]!.architecture);
    // It is deleted before the units, or it would write its table again after they have removed it.
    const daemons = new Addon(
      name,
      inputsOf(enforcer.name, renderEnforcer(`${url}@sha256:${sha256}`)),
      after(units),
    );
    const enforced = nodes.map(
      ({ host, access }) => new Enforcement(`${name}-${host.name}`, { access }, after([daemons])),
    );
    // An Addon for each release, so that one that is removed or moved keeps its policy until its
    // pods are gone.
    const policies = plans.map(
      (plan) =>
        new Addon(
          `${name}-${plan.release}`,
          {
            ...inputsOf(policiesName(plan), renderPolicies(plan, podNetwork)),
            members: collapsed(members),
          },
          after([daemons, checked]),
        ),
    );

    this.ready = [...enforced, ...policies];
    this.registerOutputs({});
  }
}
