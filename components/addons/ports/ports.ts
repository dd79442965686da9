import type { Release as HelmRelease } from "@pulumi/kubernetes/helm/v3/release";
import * as pulumi from "@pulumi/pulumi";
import { type Site, withRole } from "#inventory/site";
import type { ManagedHost } from "../../host/managed-host";
import { refuse } from "../../common/refuse";
import type { ChartFiles } from "../../releases/charts/files";
import { fingerprintOf } from "../../migrations/digests";
import { Entrances } from "./kinds/entrances/resource";
import { missingServiceFaults, planServices } from "./plan";

export interface PortsArgs {
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly charts: ChartFiles;
  /** By name. */
  readonly releases: ReadonlyMap<string, HelmRelease>;
}

/**
 * The Services that expose the releases' ports and addresses outside the cluster.
 *
 * Creates: an `Entrances` resource with the Services of each release that needs any.
 *
 * Delete removes these Services and keeps the releases.
 */
export class Ports extends pulumi.ComponentResource {
  static readonly type = "croft:ports:Ports";

  /** Whether it would create anything. */
  static isNeeded(site: Site): boolean {
    return site.releases.some((release) => Object.keys(planServices(site, release)).length > 0);
  }

  constructor(name: string, args: PortsArgs, opts?: pulumi.ComponentResourceOptions) {
    super(Ports.type, name, {}, opts);
    const { site, hosts } = args;
    const members = withRole(site, "control-plane").map((host) => hosts[host.name]!.access);
    for (const release of site.releases) {
      const entrances = planServices(site, release);
      if (Object.keys(entrances).length === 0) continue;
      const helm = args.releases.get(release.name)!;
      const { namespace } = release;
      const follows = fingerprintOf(release, args.charts.ofReleases[release.name]?.digest);
      // They copy from the release's Services.
      const dependsOn = helm.resourceNames.apply((objects) => {
        refuse(`${Ports.type} "${name}"`, missingServiceFaults(release.name, entrances, objects));
        return [helm];
      });
      new Entrances(
        `${name}-${release.name}`,
        { members, release: release.name, namespace, entrances, follows },
        { parent: this, dependsOn },
      );
    }
    this.registerOutputs({});
  }
}
