import type { Release as HelmRelease } from "@pulumi/kubernetes/helm/v3/release";
import type { Provider } from "@pulumi/kubernetes/provider";
import * as pulumi from "@pulumi/pulumi";
import type { ArtifactSources } from "../../artifacts/resolve";
import type { Host, Site } from "../../inventory/site";
import type { Secrets } from "../common/secrets";
import { renderContextOf } from "./artifacts";
import type { ChartFiles } from "./charts/files";
import { renderingWarnings } from "./charts/validate";
import { imageWarnings } from "./containers/images";
import { dataGuard, volumeBindings } from "./data/guard";
import { Installations } from "./install/installation";
import { chartDigests, planReleases, withCharts } from "./plan";
import { createRelease } from "./release-resources";
import { registryPasswords, secretValuesOf } from "./secrets/values";

export interface ReleasesArgs {
  readonly provider: Provider;
  readonly clusterName: string;
  readonly kubeconfig: pulumi.Input<string>;
  /**
   * Other URLs of the same API, in case the kubeconfig's does not answer. All their certificates
   * hold `serverName`.
   */
  readonly otherServers: readonly string[];
  readonly serverName: string;
  readonly site: Site;
  readonly artifacts: ArtifactSources;
  readonly charts: ChartFiles;
  /** Must have passed `secretValueFaults`. */
  readonly secrets: Secrets;
  /** What every release needs: nodes that can run its pods, the storage they mount. */
  readonly prerequisites: readonly pulumi.Resource[];
  /** The images that are built for each release, by its name. @default none */
  readonly built?: ReadonlyMap<string, pulumi.Resource> | undefined;
  /** What containers with `trustSiteCa` mount. @default none */
  readonly caBundles?: readonly pulumi.Resource[] | undefined;
  /**
   * The host that backs up releases, and what it needs for that.
   * @default absent: no release is backed up
   */
  readonly backups?:
    { readonly host: Host; readonly ready: readonly pulumi.Resource[] } | undefined;
}

/**
 * The site's Helm releases.
 *
 * Creates: the ReleaseData, the DiskLinks and the ChartVolumes; for each release the
 * ReleaseObjects, which restore what its last revision created and prepare an upgrade, and the Helm
 * release itself. A chart with secrets has another such pair before it, for their Secret. A
 * ReleaseCheck follows. A chart may have ReleaseCrds and ChartSecrets.
 *
 * Delete uninstalls them, each before those that it waited for, even if the whole site is
 * destroyed: a release left running would write to storage that is being removed, and its
 * disruption budget would block the drain of every node.
 */
export class Releases extends pulumi.ComponentResource {
  static readonly type = "croft:releases:Releases";
  /** The Helm releases, by name. */
  readonly helmReleases: ReadonlyMap<string, HelmRelease>;
  /** What has succeeded once the pods of a release are ready, by its name. */
  readonly ready: ReadonlyMap<string, pulumi.Resource>;
  /** What has succeeded once a release works, by its name. */
  readonly checks: ReadonlyMap<string, readonly pulumi.Resource[]>;

  constructor(name: string, args: ReleasesArgs, opts?: pulumi.ComponentResourceOptions) {
    const { site, charts } = args;
    const releases = withCharts(
      site.releases,
      charts.own.path,
      renderContextOf(site, args.artifacts),
    );
    const digests = chartDigests(releases, charts);
    const plans = planReleases(releases, digests);
    super(Releases.type, name, {}, opts);

    for (const text of [
      ...imageWarnings(site, args.artifacts),
      ...renderingWarnings(site, args.artifacts),
    ])
      void pulumi.log.warn(text, this);

    const helmReleases = new Map<string, HelmRelease>();
    const ready = new Map<string, pulumi.Resource>();
    const checks = new Map<string, pulumi.Resource[]>();
    const secretValues = secretValuesOf(site, args.secrets);
    const guard = dataGuard(name, site, secretValues, this);
    const guarded = [...args.prerequisites, guard];
    const bindings = volumeBindings(name, site, args.kubeconfig, {
      parent: this,
      dependsOn: guarded,
    });
    const installations = new Installations(site.kubernetes!.parallelReleases, args.kubeconfig, [
      ...secretValues.values(),
      ...registryPasswords(site, args.secrets),
    ]);
    const shared = { ...args, parent: this, secretValues, installations };
    for (const plan of plans) {
      // Without the releases before, the cluster may lack custom resources that the chart uses.
      // Without nodes and storage, the release would wait for pods that cannot start.
      const before = plan.after.flatMap((earlier) => checks.get(earlier)!);
      const prerequisites = before.length === 0 ? [...guarded, ...bindings] : before;
      const installed = createRelease(`${name}-${plan.name}`, plan, prerequisites, shared);
      helmReleases.set(plan.name, installed.helm);
      ready.set(plan.name, installed.ready);
      checks.set(plan.name, [installed.helm, ...installed.checks]);
    }
    this.ready = ready;
    this.helmReleases = helmReleases;
    this.checks = checks;
    this.registerOutputs({});
  }
}
