import * as pulumi from "@pulumi/pulumi";
import { type ArtifactSources, foundArtifact } from "#artifacts/resolve";
import type { Host, Site } from "#inventory/site";
import { accessOf } from "#provider/access";
import { Artifact } from "#provider/kinds/artifact/resource";
import { Service } from "#provider/kinds/service/resource";
import { sha256 } from "#provider/text";
import type { ManagedHost } from "../../host/managed-host";
import type { Mesh } from "../../mesh/mesh";
import { BuiltImages } from "./kinds/built-images/resource";
import { KeptImages } from "./kinds/kept-images/resource";
import { buildkitFolder } from "./live/places";
import { builderFor, buildersOf, type ImagePlan, planImages } from "./plan";
import { registryConfigurationPath, renderRegistry, renderRegistryUnit } from "./render";

export interface BuildsArgs {
  /** From `withBuiltTags`. */
  readonly site: Site;
  /** Every managed host of the site, by name. */
  readonly hosts: Readonly<Record<string, ManagedHost>>;
  readonly mesh: Mesh;
  readonly artifacts: ArtifactSources;
  /** What pulling needs: the nodes with their container runtime. */
  readonly nodes: readonly pulumi.Resource[];
}

/**
 * The images of containers with `build`. Packages and configuration are installed by ManagedHost.
 *
 * Creates: BuildKit's binaries and a registry's service on each builder; the BuiltImages of each
 * release; with `removeOldAfter`, the KeptImages of each builder.
 *
 * Delete stops the registries, and removes their images, BuildKit and its cache.
 */
export class Builds extends pulumi.ComponentResource {
  static readonly type = "croft:builds:Builds";
  /** What a release needs before anything about it may change, by its name. */
  readonly images: ReadonlyMap<string, pulumi.Resource>;
  private readonly plans: readonly ImagePlan[];

  static isNeeded(site: Site): boolean {
    return planImages(site).length > 0;
  }

  constructor(
    private readonly name: string,
    private readonly args: BuildsArgs,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    const { site, artifacts } = args;
    const plans = planImages(site, artifacts);
    super(Builds.type, name, {}, opts);
    this.plans = plans;

    const tools = buildersOf(site, plans).flatMap((builder) => [
      this.buildkitOn(builder),
      this.registryOn(builder),
    ]);
    this.images = new Map(
      [...new Set(plans.map(({ release }) => release))].map((release) => [
        release,
        // It has the name of the release's other resources, so that a run that targets those builds
        // too.
        new BuiltImages(
          `releases-${release}`,
          { ...inputsOf(site, plans, release), mirror: artifacts.mirror?.registry ?? "" },
          { parent: this, dependsOn: [...tools, ...args.nodes] },
        ),
      ]),
    );
    for (const { release, container, build } of plans)
      if (build.pin !== undefined)
        void pulumi.log.warn(
          `releases.${release}: ${container.name} is pinned to ${build.pin}, so edits in ${build.context} have no effect until you remove \`pin\``,
          this,
        );
    this.registerOutputs({});
  }

  /**
   * Removes old images only once the releases run the new ones. However many upgrades fail, the
   * last image that worked stays.
   * @param releases what has succeeded once a release works, by its name
   */
  removeOldAfter(releases: ReadonlyMap<string, readonly pulumi.Resource[]>): void {
    const { site } = this.args;
    for (const builder of buildersOf(site, this.plans)) {
      const its = this.plans.filter((plan) => buildersOf(site, [plan]).includes(builder));
      const deployed = Object.fromEntries(
        its.map(({ container: { image } }) => [image.repository, image.tag]),
      );
      new KeptImages(
        `${this.name}-${builder.name}`,
        { access: accessOf(builder), deployed },
        { parent: this, dependsOn: its.flatMap(({ release }) => releases.get(release)!) },
      );
    }
  }

  private buildkitOn({ name, architecture }: Host): Artifact {
    const { access, ready } = this.args.hosts[name]!;
    const { version, ...file } = foundArtifact(this.args.artifacts, "buildkit", architecture);
    const downloads = [{ ...file, path: buildkitFolder, mode: "0755", strip: 0 }];
    return new Artifact(
      `${this.name}-${name}`,
      { access, set: "buildkit", version, downloads },
      { parent: this, dependsOn: [...ready] },
    );
  }

  private registryOn(builder: Host): Service {
    const { site, hosts, mesh } = this.args;
    const { access, ready } = hosts[builder.name]!;
    return new Service(
      `${this.name}-${builder.name}`,
      {
        access,
        unit: "croft-registry.service",
        unitText: renderRegistryUnit(site),
        restartOn: { configuration: sha256(renderRegistry(builder)) },
        files: { configuration: registryConfigurationPath },
      },
      // It listens on the host's address in the mesh.
      { parent: this, dependsOn: [...ready, ...mesh.between([builder.name])] },
    );
  }
}

function inputsOf(site: Site, all: readonly ImagePlan[], release: string) {
  const plans = all.filter((plan) => plan.release === release);
  const partOf = (host: Host, has: (plan: ImagePlan) => readonly Host[]) => {
    const its = plans.filter((plan) => has(plan).includes(host)).map(({ container }) => container);
    const tags = Object.fromEntries(its.map(({ name, image }) => [name, image.tag]));
    return { access: accessOf(host), tags };
  };
  const builders = buildersOf(site, plans);
  return {
    release,
    builders: Object.fromEntries(
      builders.map((host) => [host.name, partOf(host, (plan) => buildersOf(site, [plan]))]),
    ),
    nodes: Object.fromEntries(
      plans
        .flatMap(({ nodes }) => nodes)
        .map((host) => [
          host.name,
          { ...partOf(host, ({ nodes }) => nodes), builder: builderFor(site, host).name },
        ]),
    ),
    builds: Object.fromEntries(plans.map(({ container, build }) => [container.name, build])),
    away: builders.filter(({ state }) => state !== "present").map(({ name }) => name),
  };
}
