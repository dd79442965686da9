import type { Provider } from "@pulumi/kubernetes/provider";
import * as pulumi from "@pulumi/pulumi";
import type { Site } from "../inventory/site";
import { connectorFaults } from "./addons/network-policies/connector";
import { loginFaults } from "./addons/ports/logins";
import { IngressPrivacy } from "./addons/web/foreign/privacy";
import { withPinnedPlugin } from "./common/plugin-versions";
import { refuse } from "./common/refuse";
import type { Secrets } from "./common/secrets";
import type { ManagedHost } from "./host/managed-host";
import { ManagedPaths } from "./host/managed-paths";
import { apiProvider } from "./kubernetes/api-provider";
import type { KubernetesCluster } from "./kubernetes/kubernetes-cluster";
import type { DatacentreOutputs } from "./outputs";
import { renderingFaults } from "./releases/charts/validate";
import { EffectWarnings } from "./site/effect-warnings";
import { AppliedRecord } from "./site/partial-runs/applied-record";
import { lockFaults, secretFaults } from "./site/prerequisites";
import {
  createApplications,
  createCluster,
  createNetwork,
  createOperations,
  outputsOf,
  type SiteArtifacts,
} from "./stages";

export interface DatacentreArgs {
  /** With its charts rendered, and with the tags of the images that it builds. */
  readonly site: Site;
  readonly artifacts: SiteArtifacts;
  readonly secrets: Secrets;
  /**
   * The names of those that come from the program. The state has them for the commands.
   * @default none
   */
  readonly programSecrets?: readonly string[];
}

/**
 * A whole site, from the bottom up. docs/developers/architecture.md describes the layers.
 *
 * Creates: the components of stages.ts; the IngressPrivacy; the cluster's provider; with a cluster,
 * the AppliedSite.
 */
export class Datacentre extends pulumi.ComponentResource {
  static readonly type = "croft:index:Datacentre";
  /** What `pulumi stack output` shows. */
  readonly outputs: DatacentreOutputs;
  /** By name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  /** What has succeeded once the pods of a release are ready, by its name. */
  readonly releases: ReadonlyMap<string, pulumi.Resource>;
  readonly managed: ManagedPaths;
  private readonly site: Site;
  /** What must exist before any object is written to the cluster. */
  private readonly admission: readonly pulumi.Resource[];
  private readonly cluster: KubernetesCluster | undefined;
  private provider: Provider | undefined;

  constructor(name: string, args: DatacentreArgs, opts?: pulumi.ComponentResourceOptions) {
    const { artifacts, secrets } = args;
    // Moving a release into an included file changes the inventory's order, and must not change a
    // resource.
    const byName = args.site.releases.toSorted((first, second) =>
      first.name < second.name ? -1 : 1,
    );
    const site = { ...args.site, releases: byName };
    // Validate all layers before the first resource is created: a run that fails halfway has
    // already changed hosts.
    refuse(`${Datacentre.type} "${name}"`, [
      ...lockFaults(site, artifacts),
      ...artifacts.faults,
      ...renderingFaults(site, artifacts),
      ...secretFaults(site, secrets),
      ...connectorFaults(site),
      ...loginFaults(site),
    ]);
    const record = new AppliedRecord(site);
    const effects = new EffectWarnings(site);
    const managed = new ManagedPaths();
    super(
      Datacentre.type,
      name,
      {},
      pulumi.mergeOptions(opts, {
        transformations: [record.collect, effects.watch, managed.collect, withPinnedPlugin],
      }),
    );
    this.managed = managed;
    this.site = site;
    const within = { parent: this };

    const network = createNetwork({ site, artifacts, secrets, within });
    const cluster = createCluster(network);
    const { kubernetes } = cluster;
    this.cluster = kubernetes;
    const privacy =
      kubernetes && site.web && new IngressPrivacy("web.privacy", { site, kubernetes }, within);
    this.admission = privacy?.ready ?? [];
    const hasObjects = (site.volumes ?? site.releases[0] ?? site.web) !== undefined;
    const provider = hasObjects ? this.kubernetesProvider() : undefined;
    const applications = createApplications({ ...cluster, provider });
    const all = createOperations(applications);
    if (kubernetes) record.declare(this, provider ? kubernetes.superKubeconfig : undefined);

    this.hosts = all.hosts;
    this.releases = all.releases?.ready ?? new Map();
    this.outputs = outputsOf(all);
    const { programSecrets = [] } = args;
    this.registerOutputs({
      ...this.outputs,
      exposure: effects.finish(this, this.outputs.exposure ?? {}),
      ...(programSecrets.length > 0 && { programSecrets }),
    });
  }

  /**
   * Created at the first call, so that a site without objects has none. Undefined if the site has
   * no cluster.
   */
  kubernetesProvider(): Provider | undefined {
    return (this.provider ??=
      this.cluster && apiProvider(this.site.name, this.cluster, this, this.admission));
  }
}
