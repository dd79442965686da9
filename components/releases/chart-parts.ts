import type { Release as HelmRelease } from "@pulumi/kubernetes/helm/v3/release";
import * as pulumi from "@pulumi/pulumi";
import { registryOf } from "../../inventory/image-reference";
import { sha256 } from "../../provider/text";
import { declarationDigest } from "../migrations/helm-wait";
import { locationOf } from "../data/volumes/live/local-disk";
import { localVolumesOf } from "../data/volumes/local";
import { chartImages } from "./charts/images";
import { type ChartPlan, planChart } from "./charts/plan";
import { ChartSecrets } from "./kinds/chart-secrets/resource";
import { ReleaseCrds } from "./kinds/release-crds/resource";
import type { ReleaseObjects } from "./kinds/release-objects/resource";
import type { ChartInputs } from "./live/chart/render";
import type { ReleasesArgs } from "./releases";
import type { Values } from "./render/values";
import type { Release } from "./schema";
import { fullName } from "./secrets/secrets";
import { loginsFor } from "./secrets/values";
import type { ChartMetadata, Versions } from "./upgrade/versions";

/** The resources and inputs that `Releases` adds for a release from a chart. */
export class ChartParts {
  private readonly plan: ChartPlan | undefined;

  constructor(
    private readonly name: string,
    private readonly release: Release,
    private readonly args: ReleasesArgs,
    private readonly parent: pulumi.Resource,
  ) {
    this.plan = planChart(args.site, args.artifacts, release);
  }

  /**
   * For its ReleaseObjects. Only the secret parts are outputs, so that the others stay readable in
   * the state.
   */
  inputs(secrets: pulumi.Output<string[]>): ChartInputs | undefined {
    const registries = chartImages(this.release).map(({ reference }) => registryOf(reference));
    const logins = loginsFor(this.args.site, registries, this.args.secrets);
    return this.plan && { ...this.plan, logins, secrets: secrets as unknown as string[] };
  }

  /** Undefined if it has no Secret `RELEASE-secrets`. @param secretValues by full name */
  secretsDigest(
    secretValues: ReadonlyMap<string, pulumi.Output<string>>,
  ): pulumi.Output<string> | undefined {
    const names = Object.keys(this.release.secrets ?? {}).sort();
    if (names.length === 0) return undefined;
    const values = names.map((name) => secretValues.get(fullName(this.release.name, name))!);
    return pulumi.all(values).apply((known) => sha256(JSON.stringify([names, known])));
  }

  /** Whether it is still declared as it was in the state of an earlier Croft. */
  isTakenOver(
    { takenOverAs }: ReleaseObjects,
    declaration: { readonly values: Values; readonly versions: pulumi.Output<Versions> },
    secrets: pulumi.Output<string[]>,
  ): pulumi.Output<boolean> {
    const digest = pulumi
      .all([pulumi.output(declaration), secrets])
      .apply(([known, masked]) => declarationDigest(known, masked));
    return pulumi.unsecret(
      pulumi.all([takenOverAs, digest]).apply(([former, present]) => former === present),
    );
  }

  /** None for a chart without `crds/`. */
  crdsAfter(dependsOn: pulumi.Resource[], chart: ChartMetadata): ReleaseCrds[] {
    const { name: release, rendering } = this.release;
    const definitions = rendering?.facts?.crds ?? {};
    if (Object.keys(definitions).length === 0) return [];
    const sharers = Object.keys(definitions).flatMap((crd) => {
      const others = this.args.site.releases.filter(
        (other) => other.name !== release && other.rendering?.facts?.crds[crd],
      );
      return others.length === 0 ? [] : [[crd, others.map(({ name }) => name).sort()] as const];
    });
    const inputs = {
      release,
      chart,
      definitions,
      file: rendering!.crdsFile!,
      sharedWith: Object.fromEntries(sharers),
    };
    const kubeconfig = pulumi.secret(this.args.kubeconfig);
    return [
      new ReleaseCrds(this.name, { ...inputs, kubeconfig }, { parent: this.parent, dependsOn }),
    ];
  }

  keepSecretsOf(helm: HelmRelease): void {
    if (this.plan?.secretsPlace === undefined) return;
    const { secretsPlace: place, generated } = this.plan;
    const { name: release, namespace } = this.release;
    const kubeconfig = pulumi.secret(this.args.kubeconfig);
    const revision = helm.status.apply((status) => status.revision);
    const [local] = localVolumesOf(this.args.site, this.release);
    new ChartSecrets(
      this.name,
      {
        release,
        namespace,
        kubeconfig,
        place,
        generated,
        revision,
        ...(local && { location: locationOf(local) }),
      },
      { parent: this.parent },
    );
  }
}
