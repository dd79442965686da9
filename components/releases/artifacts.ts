import { chartRow } from "../../artifacts/charts";
import { isRead, lockedImage } from "../../artifacts/images";
import { rowKey } from "../../artifacts/lock";
import type { ArtifactSources } from "../../artifacts/resolve";
import { taggedImage } from "../../inventory/image-reference";
import type { Site } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import type { ComponentFault } from "../common/refuse";
import { sharedFilesOf } from "../data/shared-files";
import { workerOf } from "../data/volumes/local";
import type { Container } from "./containers/containers";
import { awaitedFolders } from "./data/host-folders";
import { digestOf, onlyArchitecture } from "./containers/images";
import type { RenderContext } from "./render/values";

/** Published charts that the lock file lacks. */
export function chartFaults({ releases }: Site, { lock }: ArtifactSources): ComponentFault[] {
  return releases.flatMap(({ name, published }) => {
    if (published === undefined) return [];
    const key = rowKey(chartRow(published));
    if (lock.some((row) => rowKey(row) === key)) return [];
    const reason = `${key} has no hash in the lock file; add it with "${command("lock")}"`;
    return [{ path: `releases.${name}.chart`, reason }];
  });
}

/** For a site with a worker, and without `imageFaults`. */
export function renderContextOf(site: Site, sources: ArtifactSources): RenderContext {
  const releaseOf = (container: Container) =>
    site.releases.find((release) => release.programs?.includes(container))!;
  return {
    hosts: site.hosts,
    shared: sharedFilesOf(site),
    shell: sources.catalogue.find(({ name }) => name === "flannel")!.source,
    imageOf: (container) =>
      // The digest of a built image is not known before the run, and differs between architectures.
      taggedImage(container.image) +
      (container.build ? "" : `@sha256:${digestOf(site, sources, container)}`),
    imageHealthcheckOf: ({ image }) => lockedImage(sources, image).find(isRead)?.healthcheck ?? [],
    architectureOf: (members) => onlyArchitecture(site, sources, members),
    registries: (site.registries ?? []).map(({ host }) => host),
    awaitedBy: (container) => awaitedFolders(site, releaseOf(container), container),
    namespaceOf: (container) => releaseOf(container).namespace,
    workerOf: (container) => workerOf(site, releaseOf(container), container),
  };
}
