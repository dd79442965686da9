// Imported by module: the whole package also loads code that reads and renders YAML, a third of Croft's start-up time.
import { Release as HelmRelease } from "@pulumi/kubernetes/helm/v3/release";
import type { Provider } from "@pulumi/kubernetes/provider";
import * as pulumi from "@pulumi/pulumi";
import type { ArtifactSources } from "../../artifacts/resolve";
import type { Host, Site } from "../../inventory/site";
import { collapsed } from "../../provider/resource";
import type { Secrets } from "../common/secrets";
import { renderContextOf } from "./artifacts";
import { ChartParts } from "./chart-parts";
import type { ChartFiles } from "./charts/files";
import { renderingWarnings } from "./charts/validate";
import { imageWarnings } from "./containers/images";
import { trustsSiteCa } from "./containers/site-ca";
import { volumeBindings } from "./data/bindings";
import { dataGuard } from "./data/guard";
import { Installations } from "./install/installation";
import { helmSecondsOf } from "./install/slow-images";
import { revisionName } from "./kinds/release-check/passed";
import { ReleaseCheck } from "./kinds/release-check/resource";
import { ReleaseObjects } from "./kinds/release-objects/resource";
import { chartDigests, planReleases, withCharts } from "./plan";
import { mentionsIn } from "./secrets/secrets";
import {
  pullSecretValues,
  registryPasswords,
  secretsOfRelease,
  secretValuesOf,
  valuesWithSecrets,
} from "./secrets/values";
import { planUpgrade } from "./upgrade/plan";
import { versionsOf } from "./upgrade/versions";

const helmType = "kubernetes:helm.sh/v3:Release";

/** Undefined rather than false, as in the state of such a chart. */
const skipsWait = (isTakenOver: pulumi.Input<boolean>) =>
  pulumi
    .output(isTakenOver)
    .apply((isKept) => (isKept ? undefined : true)) as pulumi.Output<boolean>;

export interface ReleasesArgs {
  readonly provider: Provider;
  readonly clusterName: string;
  readonly kubeconfig: pulumi.Input<string>;
  /** Other URLs of the same API, in case the kubeconfig's does not answer. All their certificates hold `serverName`. */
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
  /** The host that backs up releases, and what it needs for that. @default absent: no release is backed up */
  readonly backups?:
    { readonly host: Host; readonly ready: readonly pulumi.Resource[] } | undefined;
}

/**
 * The site's Helm releases.
 *
 * Creates: the ReleaseData, the DiskLinks and the ChartVolumes; for each release the ReleaseObjects, which restore what its last
 * revision created and prepare an upgrade, and the Helm release itself. A chart with secrets has another such pair before it,
 * for their Secret. A ReleaseCheck follows. A chart may have ReleaseCrds and
 * ChartSecrets.
 *
 * Delete uninstalls them, each before those that it waited for, even if the whole site is destroyed: a release left running would write to
 * storage that is being removed, and its disruption budget would block the drain of every node.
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

    const { provider } = args;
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
    for (const plan of plans) {
      const resourceName = `${name}-${plan.name}`;
      const release = site.releases.find((release) => release.name === plan.name);
      const timeout = helmSecondsOf(release);
      const isChart = release?.programs === undefined;
      const values = {
        ...valuesWithSecrets(plan, secretValues),
        ...pullSecretValues(site, plan, args.secrets),
      };
      const { metadata, postRenderer } =
        plan.secretsOf === undefined ? charts.ofReleases[plan.name]! : charts.own;
      // A secret from another resource may be unknown in a preview, which must still tell an edit from an upgrade.
      const written = versionsOf(metadata, plan.values);
      const versions =
        mentionsIn(written).length === 0
          ? pulumi.output(written)
          : pulumi.unsecret(pulumi.output(values).apply((known) => versionsOf(metadata, known)));
      const upgrade = planUpgrade(site, plan.name, pulumi.getStack(), args.backups?.host);
      const before = plan.after.flatMap((earlier) => checks.get(earlier)!);
      // Without the releases before, the cluster may lack custom resources that the chart uses. Without nodes and
      // storage, the release would wait for pods that cannot start.
      const base = before.length === 0 ? [...guarded, ...bindings] : before;
      // A build must end before the release is stopped for its backup, and leave it alone if it fails.
      const built = args.built?.get(plan.name);
      const bundles = (release && trustsSiteCa(release) && args.caBundles) || [];
      const secrets = pulumi.secret(secretsOfRelease(plan, secretValues));
      const chart =
        release?.chart === undefined
          ? undefined
          : new ChartParts(resourceName, release, args, this);
      const chartInputs = chart?.inputs(secrets);
      const secretsDigest = chart?.secretsDigest(secretValues);
      const needs = [
        ...base,
        ...(built ? [built] : []),
        ...bundles,
        ...(chart?.crdsAfter(base, metadata) ?? []),
      ];
      const slot = upgrade.backupHost
        ? installations.slotAfter([...needs, ...args.backups!.ready])
        : undefined;
      const objects = new ReleaseObjects(
        resourceName,
        {
          cluster: args.clusterName,
          release: plan.name,
          namespace: plan.namespace,
          kubeconfig: pulumi.secret(args.kubeconfig),
          otherServers: [...args.otherServers],
          serverName: args.serverName,
          values,
          versions,
          upgrade: collapsed(upgrade),
          chart: chartInputs ?? false,
          ...(secretsDigest && { secretsDigest }),
          confidential: plan.secretsOf === undefined && mentionsIn(plan.values).length > 0,
        },
        { parent: this, dependsOn: slot?.begun ?? needs },
      );
      const isTakenOver = chart?.isTakenOver(objects, { values, versions }, secrets) ?? false;
      const urn = pulumi.createUrn(resourceName, helmType, this);
      const installation = {
        resourceName,
        urn,
        release: plan.name,
        namespace: plan.namespace,
        timeout,
        isChart,
        upgrade,
        revision: pulumi.output({ values, versions }),
        chart: chartInputs && pulumi.output(chartInputs),
        slot,
      };
      const inputs = {
        name: plan.name,
        namespace: plan.namespace,
        createNamespace: true,
        chart: plan.chart,
        values,
        ...(postRenderer && { postrender: postRenderer }),
        // Given no values, Helm would keep those of the previous revision.
        ...(Object.keys(values).length === 0 && { resetValues: true }),
        // Helm's plugin only compares declared inputs with the last ones. This one changes
        // if the newest revision is somebody else's, has failed or is unfinished.
        description: objects.description,
        // Delete what a failed upgrade has created: nobody would own it.
        cleanupOnFail: true,
        maxHistory: 5,
        timeout,
        // The plugin cannot end Helm's wait at a failure, so the ReleaseCheck waits instead.
        ...(!isChart && { skipAwait: true }),
        ...(chartInputs?.helmWaits === false && { skipAwait: skipsWait(isTakenOver) }),
        // A second attempt to install finds the name taken by the first. Helm reuses only the name of a failed release.
        replace: true,
      };
      // Helm patches from one revision to the next. What was edited in between may make the patch invalid (two ports
      // with one node port), and every later run would fail on it too.
      // In another namespace, it could not have the node port that it still holds in the old one.
      const options = { parent: this, provider, deleteBeforeReplace: true };
      const checkAfter = (helm: HelmRelease) =>
        new ReleaseCheck(
          resourceName,
          {
            release: plan.name,
            namespace: plan.namespace,
            kubeconfig: pulumi.secret(args.kubeconfig),
            versions,
            revision: helm.status.revision.apply((revision) =>
              revisionName(plan.namespace, revision),
            ),
            isChart,
            timeoutSeconds: timeout,
            isTakenOver,
            ...(secretsDigest && { secretsDigest }),
            upgrade: collapsed(upgrade),
            secrets,
          },
          { parent: this, dependsOn: [helm] },
        );
      const installed = installations.add(installation, objects, (more) => {
        const helm = new HelmRelease(resourceName, inputs, { ...options, ...more });
        const ownChecks = release === undefined ? [] : [checkAfter(helm)];
        return { helm, checks: ownChecks, ready: ownChecks[0] ?? helm };
      });
      chart?.keepSecretsOf(installed.helm);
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
