import type { Host, Site } from "#inventory/site";
import { isWithin } from "#inventory/validate/mounts";
import { sharedStorage } from "./live/folders";
import { isPath, siteVolumes } from "./model";
import { holdsData } from "./path-coverage";
import { sharedFilesAt } from "./places";

type Release = Site["releases"][number];

/** A volume's name, or a folder or file in one, and the host that writes it. */
export interface VolumePart {
  readonly path: string;
  readonly host: Host;
}

export interface Sharer {
  readonly release: Release;
  /** Those that it can write to. */
  readonly parts: readonly VolumePart[];
}

/**
 * The other releases that can write to parts of a release's `path` volumes. One that only reads is
 * none, since it sees files change at any time.
 */
export function sharersOf(
  site: Site,
  { name }: Pick<Release, "name">,
  parts: readonly VolumePart[],
): Sharer[] {
  const written = siteVolumes(site).filter(isPath).filter(holdsData);
  const writesTo = (release: Release, { path, host }: VolumePart) =>
    written.some(
      (volume) =>
        volume.release.name === release.name &&
        volume.location === (sharedFilesAt(site, path) ? sharedStorage : host.name) &&
        (isWithin(path, volume.name) || isWithin(volume.name, path)),
    );
  return site.releases
    .filter((release) => release.name !== name)
    .map((release) => ({ release, parts: parts.filter((part) => writesTo(release, part)) }))
    .filter((sharer) => sharer.parts.length > 0);
}
