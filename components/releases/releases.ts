import { join, relative } from "node:path";
// Imported by module: the whole package also loads code that reads and renders YAML, a third of Croft's start-up time.
import { Release as HelmRelease } from "@pulumi/kubernetes/helm/v3/release";
import type { Provider } from "@pulumi/kubernetes/provider";
import * as pulumi from "@pulumi/pulumi";
import type { ArtifactSources } from "../../artifacts/resolve";
import { packageRoot } from "../../inventory/project";
import type { Site } from "../../inventory/site";
import { KubernetesApi } from "../kubernetes/live/api/api";
import { credentialsOf } from "../kubernetes/live/api/kubeconfig";
import { getFrom } from "./kinds/release-objects/record";
import { ReleaseObjects } from "./kinds/release-objects/resource";
import { surroundingsOf } from "./artifacts";
import { chartDigest } from "./chart-digest";
import { dataGuard } from "./data-guard";
import { imageWarnings } from "./images";
import {
  pullSecretValues,
  secretValuesOf,
  type StackSecret,
  valuesWithSecrets,
} from "./secret-values";
import { planReleases, withCharts } from "./plan";
import { mentionsIn } from "./secrets";
import { helmSecondsOf, SlowImages } from "./slow-images";

export interface ReleasesArgs {
  readonly provider: Provider;
  readonly clusterName: string;
  readonly kubeconfig: pulumi.Input<string>;
  /** Other URLs of the same API, in case the kubeconfig's does not answer. All their certificates hold `serverName`. */
  readonly otherServers: readonly string[];
  readonly serverName: string;
  readonly site: Site;
  readonly artifacts: ArtifactSources;
  /** Undefined only if no release has secrets. */
  readonly stackSecret: StackSecret | undefined;
  /** What the first release needs: nodes that can run its pods, the storage they mount. */
  readonly standsOn: readonly pulumi.Resource[];
}

/**
 * The site's Helm releases.
 *
 * Creates: the ReleaseData; for each release, in order, the ReleaseObjects, which restore what its last
 * revision created, and the Helm release itself. A chart with secrets has another such pair before it, for their Secret.
 *
 * Delete uninstalls them, last one first, even if the whole site is destroyed: a release left running would write to
 * storage that is being removed, and its disruption budget would block the drain of every node.
 */
export class Releases extends pulumi.ComponentResource {
  static readonly type = "croft:releases:Releases";
  /** The Helm releases, by name. */
  readonly made: ReadonlyMap<string, HelmRelease>;

  constructor(name: string, args: ReleasesArgs, opts?: pulumi.ComponentResourceOptions) {
    const { site } = args;
    // Relative, since the path is an input: the project's folder may move without a difference.
    const ownChart = relative("", join(packageRoot(), "charts", "programs"));
    const releases = withCharts(site.releases, ownChart, surroundingsOf(site, args.artifacts));
    const digests = Object.fromEntries(
      releases
        // A published chart never changes without its version, and may forbid values that it does not know.
        .filter(({ published }) => published === undefined)
        .map((release) => [release.name, chartDigest(release.chart)]),
    );
    const plans = planReleases(releases, digests);
    super(Releases.type, name, {}, opts);

    for (const text of imageWarnings(site, args.artifacts)) void pulumi.log.warn(text, this);

    const { provider } = args;
    const made = new Map<string, HelmRelease>();
    const secretValues = secretValuesOf(site, args.stackSecret);
    const guard = dataGuard(name, site, secretValues, this);
    for (const plan of plans) {
      const timeout = helmSecondsOf(site.releases.find((one) => one.name === plan.name));
      const values = {
        ...valuesWithSecrets(plan, secretValues),
        ...pullSecretValues(site, plan, args.stackSecret),
      };
      const before = plan.after === undefined ? undefined : made.get(plan.after);
      const objects = new ReleaseObjects(
        `${name}-${plan.name}`,
        {
          cluster: args.clusterName,
          release: plan.name,
          namespace: plan.namespace,
          kubeconfig: pulumi.secret(args.kubeconfig),
          otherServers: [...args.otherServers],
          serverName: args.serverName,
          values,
          confidential: plan.secretsOf === undefined && mentionsIn(plan.values).length > 0,
        },
        {
          parent: this,
          // Without the release before, the cluster may lack custom resources that the chart uses. Without nodes and
          // storage, the release would wait for pods that cannot start.
          dependsOn:
            before === undefined ? [...args.standsOn, ...(guard ? [guard] : [])] : [before],
        },
      );
      const retryOptions = retryOnSlowImages(
        `${name}-${plan.name}`,
        { namespace: plan.namespace, timeout },
        args,
        [objects],
        (text) => pulumi.log.info(text, made.get(plan.name), undefined, true),
      );
      const helm = new HelmRelease(
        `${name}-${plan.name}`,
        {
          name: plan.name,
          namespace: plan.namespace,
          createNamespace: true,
          chart: plan.chart,
          values,
          // Helm's plugin only compares declared inputs with the last ones. This one changes
          // if somebody else created a revision.
          description: objects.description,
          // Delete what a failed upgrade has created: nobody would own it.
          cleanupOnFail: true,
          maxHistory: 5,
          timeout,
          // A second attempt to install finds the name taken by the first. Helm reuses only the name of a failed release.
          replace: true,
        },
        // Helm patches from one revision to the next. What was edited in between may make the patch invalid (two ports
        // with one node port), and every later run would fail on it too.
        // In another namespace, it could not have the node port that it still holds in the old one.
        { parent: this, provider, deleteBeforeReplace: true, ...retryOptions },
      );
      made.set(plan.name, helm);
    }
    this.made = made;
    this.registerOutputs({});
  }
}

/**
 * Resource options that make the engine retry Helm if it failed because of slow image pulls.
 * @param dependsOn what the release waits for
 */
function retryOnSlowImages(
  name: string,
  { namespace, timeout }: { readonly namespace: string; readonly timeout: number },
  { kubeconfig }: ReleasesArgs,
  dependsOn: pulumi.Resource[],
  progress: (text: string) => unknown,
): pulumi.CustomResourceOptions {
  // In a preview, the hook would start a callback server that is never used.
  if (pulumi.runtime.isDryRun()) return { dependsOn };
  const images = new SlowImages(namespace, timeout, progress);
  const hook = new pulumi.ErrorHook(name, async ({ errors: [latest = ""] }) => {
    if (!/timed out|deadline/.test(latest)) return false;
    const text = await new Promise<string>((resolve) => pulumi.output(kubeconfig).apply(resolve));
    const api = new KubernetesApi(credentialsOf(text));
    // If the API does not answer, Helm's error is the one to show.
    return images
      .shouldRetry(getFrom(api))
      .catch(() => false)
      .finally(() => api.close());
  });
  // An older Pulumi has no such hooks, and the release must do without. Only the response to the hook's registration shows
  // that, and the SDK keeps it private. The SDK reads the hooks once the dependencies have resolved.
  const onError: pulumi.ErrorHook[] = [];
  const { __registered: registered } = hook as unknown as { __registered: Promise<void> };
  const answered = registered.then(
    () => onError.push(hook),
    () => undefined,
  );
  return {
    // As a plain option, the list would be copied while it is still empty.
    transformations: [({ props, opts }) => ({ props, opts: { ...opts, hooks: { onError } } })],
    dependsOn: answered.then<pulumi.Resource[], never>(() => dependsOn),
  };
}
