import { readFileSync } from "node:fs";
import { chartRow, sha256Of } from "../../artifacts/charts";
import { rowKey } from "../../artifacts/lock";
import type { ArtifactSources } from "../../artifacts/resolve";
import { taggedImage } from "../../inventory/image-reference";
import { type Site, withRole } from "../../inventory/site";
import { command } from "../../inventory/suggest";
import type { ComponentFault } from "../refuse";
import { sharedFilesOf } from "../shared-files";
import { awaitedFolders } from "./host-folders";
import type { Container } from "./containers";
import type { Surroundings } from "./render";

/** Published charts whose file in the project is not the locked one. */
export function chartFaults({ releases }: Site, { lock }: ArtifactSources): ComponentFault[] {
  return releases.flatMap(({ name, chart, published }) => {
    if (chart === undefined || published === undefined) return [];
    const key = rowKey(chartRow(published));
    const locked = lock.find((row) => rowKey(row) === key);
    const path = `releases.${name}.chart`;
    if (locked === undefined) {
      const reason = `${key} has no hash in the lock file; add it with "${command("lock")}"`;
      return [{ path, reason }];
    }
    if (sha256Of(readFileSync(chart)) === locked.sha256) return [];
    const reason = `${chart} is not the locked file; delete it, and run "${command("lock")}"`;
    return [{ path, reason }];
  });
}

/** Container images whose digest is neither written nor locked. */
export function imageFaults(site: Site, sources: ArtifactSources): ComponentFault[] {
  return site.releases.flatMap(({ name, programs = [] }) =>
    programs
      .filter((container) => digestOf(site, sources, container) === undefined)
      .map(({ image }) => ({
        path: `releases.${name}`,
        reason: `${taggedImage(image)} has no digest in the lock file; add it with "${command("lock")}"`,
      })),
  );
}

/** For a site with a worker, and without `imageFaults`. */
export function surroundingsOf(site: Site, sources: ArtifactSources): Surroundings {
  return {
    hosts: site.hosts,
    shared: sharedFilesOf(site),
    shell: sources.catalogue.find(({ name }) => name === "flannel")!.source,
    imageOf: (container) =>
      `${taggedImage(container.image)}@sha256:${digestOf(site, sources, container)}`,
    awaitedBy: (container) =>
      awaitedFolders(
        site,
        site.releases.find((one) => one.programs?.includes(container))!,
        container,
      ),
  };
}

/** Upstream's digest is that of an index, the same for all architectures. A mirror's lock file may have only the site's. */
function digestOf(
  site: Site,
  sources: ArtifactSources,
  { image, host }: Container,
): string | undefined {
  if (image.sha256 !== undefined) return image.sha256;
  const { architecture } = withRole(site, "worker").find(({ name }) => name === (host ?? name))!;
  const row = sources.catalogue.find(({ source }) => source === taggedImage(image));
  return (
    row && sources.lock.find((one) => rowKey(one) === rowKey({ ...row, architecture }))?.sha256
  );
}
