import type { ArtifactSources } from "../../artifacts/resolve";
import { imageFaults, imageWarnings } from "../../components/releases/containers/images";
import { taggedImage } from "../../inventory/image-reference";
import type { Site } from "../../inventory/site";
import type { Locked } from "./lock-choice";
import { withRows } from "./write-versions";

/** What the preview would newly refuse or warn of after an update. Pure. */
export function consequencesOf(
  site: Site,
  sources: ArtifactSources,
  changes: readonly Locked[],
): { faults: string[]; warnings: string[] } {
  const images = changes.flatMap(({ version }) => ("image" in version ? [version] : []));
  const newImage = (release: string, container: string) =>
    images.find((image) => image.release === release && image.container === container)?.image;
  const layouts = changes.flatMap(({ version }) => ("layout" in version ? [version] : []));
  const newPath = (release: string, container: string, path: string) =>
    layouts.find(
      (layout) =>
        layout.release === release && layout.container === container && layout.layout.from === path,
    )?.layout.to ?? path;
  const releases = site.releases.map((release) => ({
    ...release,
    ...(release.programs && {
      programs: release.programs.map((container) => ({
        ...container,
        image: newImage(release.name, container.name) ?? container.image,
        volumes: container.volumes.map((volume) => ({
          ...volume,
          mountPath: newPath(release.name, container.name, volume.mountPath),
        })),
      })),
    }),
  }));
  const lock = withRows(
    sources.lock,
    changes.flatMap(({ rows }) => rows),
  );
  const added = (find: (site: Site, sources: ArtifactSources) => string[]) => {
    const before = find(site, sources);
    return find({ ...site, releases }, { ...sources, lock }).filter(
      (warning) => !before.includes(warning),
    );
  };
  // A worker or cron container shares its data with the application.
  const leftBehind = site.releases.flatMap(({ name: release, programs = [] }) =>
    programs.flatMap(({ name, image }) => {
      const twin = programs.find(
        (container) =>
          newImage(release, container.name) && taggedImage(container.image) === taggedImage(image),
      );
      return twin === undefined || newImage(release, name)
        ? []
        : [
            `${release}/${name} had the same image as ${release}/${twin.name}, and stays at ${image.tag}`,
          ];
    }),
  );
  return {
    faults: added((...args) =>
      imageFaults(...args).map(({ path, reason }) => `${path}: ${reason}`),
    ),
    warnings: [...leftBehind, ...added(imageWarnings)],
  };
}
