import * as pulumi from "@pulumi/pulumi";
import { type ArtifactSources, foundArtifact } from "#artifacts/resolve";
import { type Site, withRole } from "#inventory/site";
import type { ManagedHost } from "../../host/managed-host";
import { Addon } from "../../kubernetes/kinds/kubernetes-addon/resource";
import type { KubernetesCluster } from "../../kubernetes/kubernetes-cluster";
import { keyedTexts, type Named } from "../../kubernetes/render-flannel";
import { planAddresses } from "./plan";
import { renderMetalLb, renderPools } from "./render";

export interface ServiceAddressesArgs {
  /** A site with `kubernetes.serviceAddresses`. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly kubernetes: KubernetesCluster;
  /** Must have passed `addressesArtifactFaults`. */
  readonly artifacts: ArtifactSources;
}

/**
 * Addresses on the home network for Services of type LoadBalancer.
 *
 * Creates: an Addon with MetalLB, and one with its addresses.
 *
 * After delete, the addresses are no longer announced.
 */
export class ServiceAddresses extends pulumi.ComponentResource {
  static readonly type = "croft:addresses:ServiceAddresses";
  /** What releases need: Helm waits until a chart's Services have their addresses. */
  readonly ready: readonly pulumi.Resource[];

  constructor(name: string, args: ServiceAddressesArgs, opts?: pulumi.ComponentResourceOptions) {
    const { site, hosts, artifacts } = args;
    const plan = planAddresses(site);
    if (plan === undefined) throw new Error("a site without addresses for Services");
    super(ServiceAddresses.type, name, {}, opts);
    const controlPlanes = withRole(site, "control-plane");
    const members = controlPlanes.map((host) => hosts[host.name]!.access);
    const addon = (addon: string, all: readonly Named[], after: readonly pulumi.Resource[]) => {
      const objects = Object.fromEntries(keyedTexts(all));
      return new Addon(
        `${name}-${addon}`,
        { cluster: site.name, addon, members, objects, order: Object.keys(objects) },
        { parent: this, dependsOn: [...after] },
      );
    };
    // A registry's digest is the same for all architectures.
    const image = (artifact: string) => {
      const { url, sha256 } = foundArtifact(artifacts, artifact, controlPlanes[0]!.architecture);
      return `${url}@sha256:${sha256}`;
    };
    const images = { controller: image("metallb-controller"), speaker: image("metallb-speaker") };
    const metallb = addon("metallb", renderMetalLb(plan, images), args.kubernetes.ready);
    // kubectl looks up all kinds before it applies the first object, so these cannot be applied
    // together with their CRDs.
    this.ready = [addon("pools", renderPools(plan), [metallb])];
    this.registerOutputs({});
  }
}
