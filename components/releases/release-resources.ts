// Imported by module: the whole package also loads code that reads and renders YAML, a third of
// Croft's start-up time.
import { Release as HelmRelease } from "@pulumi/kubernetes/helm/v3/release";
import * as pulumi from "@pulumi/pulumi";
import { collapsed } from "../../provider/resource";
import { ChartParts } from "./chart-parts";
import { trustsSiteCa } from "./containers/site-ca";
import type { Installations } from "./install/installation";
import { helmSecondsOf } from "./install/slow-images";
import { revisionName } from "./kinds/release-check/passed";
import { ReleaseCheck } from "./kinds/release-check/resource";
import { ReleaseObjects } from "./kinds/release-objects/resource";
import type { ReleasePlan } from "./plan";
import type { ReleasesArgs } from "./releases";
import { mentionsIn } from "./secrets/secrets";
import { pullSecretValues, secretsOfRelease, valuesWithSecrets } from "./secrets/values";
import { planUpgrade } from "./upgrade/plan";
import { versionsOf } from "./upgrade/versions";

const helmType = "kubernetes:helm.sh/v3:Release";

/** What all releases of a site share. */
export interface Shared extends ReleasesArgs {
  readonly parent: pulumi.Resource;
  /** By full name. */
  readonly secretValues: ReadonlyMap<string, pulumi.Output<string>>;
  readonly installations: Installations;
}

/** Creates the resources of one release, after `prerequisites`. */
export function createRelease(
  resourceName: string,
  plan: ReleasePlan,
  prerequisites: pulumi.Resource[],
  shared: Shared,
) {
  const { parent, provider, installations } = shared;
  const declared = declare(resourceName, plan, shared);
  const { release, chart, chartInputs, values, versions, upgrade } = declared;
  // A build must end before the release is stopped for its backup, and leave it alone if it fails.
  const built = shared.built?.get(plan.name);
  const needs = [
    ...prerequisites,
    ...(built ? [built] : []),
    ...((release && trustsSiteCa(release) && shared.caBundles) || []),
    ...(chart?.crdsAfter(prerequisites, declared.metadata) ?? []),
  ];
  const slot = upgrade.backupHost
    ? installations.slotAfter([...needs, ...shared.backups!.ready])
    : undefined;
  const objects = new ReleaseObjects(resourceName, objectsInputs(declared, shared), {
    parent,
    dependsOn: slot?.begun ?? needs,
  });
  const isTakenOver = chart?.isTakenOver(objects, { values, versions }, declared.secrets) ?? false;
  const installation = {
    resourceName,
    urn: pulumi.createUrn(resourceName, helmType, parent),
    release: plan.name,
    namespace: plan.namespace,
    timeout: declared.timeout,
    isChart: declared.isChart,
    upgrade,
    revision: pulumi.output({ values, versions }),
    chart: chartInputs && pulumi.output(chartInputs),
    slot,
  };
  // It follows the ReleaseObjects, since Helm patches from one revision to the next. What was
  // edited in between may make the patch invalid (two ports with one node port), and every later
  // run would fail on it too.
  const installed = installations.add(installation, objects, (options) => {
    const helm = new HelmRelease(resourceName, helmInputs(declared, objects, isTakenOver), {
      parent,
      provider,
      // In another namespace, it could not have the node port that it still holds in the old one.
      deleteBeforeReplace: true,
      ...options,
    });
    if (release === undefined) return { helm, checks: [], ready: helm };
    const inputs = { ...checkInputs(declared, helm, shared), isTakenOver };
    const check = new ReleaseCheck(resourceName, inputs, { parent, dependsOn: [helm] });
    return { helm, checks: [check], ready: check };
  });
  chart?.keepSecretsOf(installed.helm);
  return installed;
}

type Declared = ReturnType<typeof declare>;

/**
 * What several of a release's resources have among their inputs. `release` is undefined for the
 * Secret of a chart.
 */
function declare(resourceName: string, plan: ReleasePlan, shared: Shared) {
  const { site, charts, secretValues } = shared;
  const release = site.releases.find(({ name }) => name === plan.name);
  const values = {
    ...valuesWithSecrets(plan, secretValues),
    ...pullSecretValues(site, plan, shared.secrets),
  };
  const { metadata, postRenderer } =
    plan.secretsOf === undefined ? charts.ofReleases[plan.name]! : charts.own;
  // A secret from another resource may be unknown in a preview, which must still tell an edit from
  // an upgrade.
  const written = versionsOf(metadata, plan.values);
  const versions =
    mentionsIn(written).length === 0
      ? pulumi.output(written)
      : pulumi.unsecret(pulumi.output(values).apply((known) => versionsOf(metadata, known)));
  const secrets = pulumi.secret(secretsOfRelease(plan, secretValues));
  const chart =
    release?.chart === undefined
      ? undefined
      : new ChartParts(resourceName, release, shared, shared.parent);
  return {
    plan,
    release,
    values,
    metadata,
    postRenderer,
    versions,
    secrets,
    chart,
    chartInputs: chart?.inputs(secrets),
    secretsDigest: chart?.secretsDigest(secretValues),
    isChart: release?.programs === undefined,
    timeout: helmSecondsOf(release),
    upgrade: planUpgrade(site, plan.name, pulumi.getStack(), shared.backups?.host),
  };
}

function objectsInputs(declared: Declared, shared: Shared) {
  const { plan, values, versions, secretsDigest } = declared;
  return {
    cluster: shared.clusterName,
    release: plan.name,
    namespace: plan.namespace,
    kubeconfig: pulumi.secret(shared.kubeconfig),
    otherServers: [...shared.otherServers],
    serverName: shared.serverName,
    values,
    versions,
    upgrade: collapsed(declared.upgrade),
    chart: declared.chartInputs ?? (false as const),
    ...(secretsDigest && { secretsDigest }),
    confidential: plan.secretsOf === undefined && mentionsIn(plan.values).length > 0,
  };
}

function helmInputs(
  declared: Declared,
  objects: ReleaseObjects,
  isTakenOver: pulumi.Input<boolean>,
) {
  const { plan, values, postRenderer } = declared;
  return {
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
    timeout: declared.timeout,
    // The plugin cannot end Helm's wait at a failure, so the ReleaseCheck waits instead.
    ...(!declared.isChart && { skipAwait: true }),
    ...(declared.chartInputs?.helmWaits === false && { skipAwait: skipsWait(isTakenOver) }),
    // A second attempt to install finds the name taken by the first. Helm reuses only the name of a
    // failed release.
    replace: true,
  };
}

/** Undefined rather than false, as in the state of such a chart. */
const skipsWait = (isTakenOver: pulumi.Input<boolean>) =>
  pulumi
    .output(isTakenOver)
    .apply((isKept) => (isKept ? undefined : true)) as pulumi.Output<boolean>;

function checkInputs(declared: Declared, helm: HelmRelease, { kubeconfig }: Shared) {
  const { plan, versions, isChart, secretsDigest, secrets } = declared;
  return {
    release: plan.name,
    namespace: plan.namespace,
    kubeconfig: pulumi.secret(kubeconfig),
    versions,
    revision: helm.status.revision.apply((revision) => revisionName(plan.namespace, revision)),
    isChart,
    timeoutSeconds: declared.timeout,
    ...(secretsDigest && { secretsDigest }),
    upgrade: collapsed(declared.upgrade),
    secrets,
  };
}
