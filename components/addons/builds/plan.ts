import { artifactFaults, type ArtifactSources } from "#artifacts/resolve";
import { type Host, type Site, withRole } from "#inventory/site";
import type { ComponentFault } from "../../common/refuse";
import type { Build } from "../../releases/schema/build";
import type { Container } from "../../releases/containers/containers";
import { candidatesFor, runnersAmong } from "../../releases/containers/images";

/** The image of one container with `build`. */
export interface ImagePlan {
  readonly release: string;
  readonly container: Container;
  readonly build: Build;
  /** The workers that may run it. */
  readonly nodes: readonly Host[];
}

/** @param sources tell which workers can run the other images of a pod. @default all can */
export function planImages(site: Site, sources?: ArtifactSources): ImagePlan[] {
  return site.releases.flatMap(({ name: release, programs = [] }) =>
    programs.flatMap((container) => {
      const { build } = container;
      if (build === undefined) return [];
      const members = programs.filter(({ pod }) => pod === container.pod);
      const candidates = candidatesFor(site, members);
      const nodes = sources ? runnersAmong(candidates, sources, members) : candidates;
      return [{ release, container, build, nodes }];
    }),
  );
}

/**
 * The worker that builds and serves the images for a node. Its state plays no part, since the
 * images that a rollback needs would not move with the choice.
 */
export function builderFor(site: Site, { architecture }: Host): Host {
  const workers = withRole(site, "worker").filter((host) => host.architecture === architecture);
  return workers.find(({ name }) => site.builds?.hosts.includes(name)) ?? workers[0]!;
}

/** The builders that these images need, each once. */
export function buildersOf(site: Site, images: readonly ImagePlan[]): Host[] {
  return [...new Set(images.flatMap(({ nodes }) => nodes.map((host) => builderFor(site, host))))];
}

/** None for a site without builds. */
export function buildsArtifactFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  const builders = buildersOf(site, planImages(site, sources));
  return artifactFaults(
    sources,
    builders.map(({ architecture }) => ({ name: "buildkit", architecture })),
  );
}
