import type { Site } from "#inventory/site";
import type { ComponentFault } from "../../common/refuse";
import type { Container } from "../../releases/containers/containers";
import { ContextError, readContext } from "./live/context";

/**
 * Gives each image that is built the tag of its context's present content. Everything after this
 * can treat a changed context like any other new image.
 *
 * @param project the folder that contexts are relative to
 * @returns with a fault for each context that cannot be built
 */
export function withBuiltTags(
  site: Site,
  project: string,
): { readonly site: Site; readonly faults: readonly ComponentFault[] } {
  const faults: ComponentFault[] = [];
  const tagged = (container: Container, path: string): Container => {
    const { build, image } = container;
    if (build === undefined || build.pin !== undefined) return container;
    try {
      return { ...container, image: { ...image, tag: readContext(build, project).tag } };
    } catch (error) {
      if (!(error instanceof ContextError)) throw error;
      faults.push({ path: `${path}.build`, reason: error.message });
      return container;
    }
  };
  const releases = site.releases.map((release) => {
    const { name, programs = [] } = release;
    if (programs.every(({ build }) => build === undefined)) return release;
    const pathOf = (container: Container) =>
      programs.length === 1 && container.name === name
        ? `releases.${name}`
        : `releases.${name}.programs.${container.name}`;
    return {
      ...release,
      programs: programs.map((container) => tagged(container, pathOf(container))),
    };
  });
  return { site: { ...site, releases }, faults };
}
