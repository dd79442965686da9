import type { Site } from "#inventory/site";
import { chartClaims } from "./charts";
import { sharedStorage } from "./live/folders";
import { type LocalPlace, parseLocation } from "./live/local-disk";

type Release = Site["releases"][number];

/** A volume on the disk of its pod's node. */
export interface LocalVolume extends LocalPlace {
  readonly release: Release;
  /** "NAMESPACE/NAME" */
  readonly claim: string;
}

/** The local volumes of all releases, each once. */
export function localVolumes(site: Site): LocalVolume[] {
  const all = site.releases.flatMap((release) =>
    (release.programs ?? []).flatMap((container) =>
      container.volumes.flatMap((volume) =>
        "local" in volume
          ? {
              release,
              claim: `${release.namespace}/${volume.claim}`,
              host: workerOf(site, release, container)!,
              ...(volume.disk && { disk: volume.disk }),
            }
          : [],
      ),
    ),
  );
  const ofCharts = chartClaims(site).flatMap(({ release, claim, location = sharedStorage }) =>
    location === sharedStorage ? [] : { release, claim, ...parseLocation(location) },
  );
  return [...new Map([...all, ...ofCharts].map((volume) => [volume.claim, volume])).values()];
}

/** Those of one release, in the order of their names. */
export const localVolumesOf = (site: Site, { name }: Pick<Release, "name">): LocalVolume[] =>
  localVolumes(site)
    .filter(({ release }) => release.name === name)
    .sort((a, b) => (a.claim < b.claim ? -1 : 1));

/** The name of the one worker that a container can run on; undefined if there are several. */
export function workerOf(site: Site, { programs = [] }: Release, { pod }: { pod: string }) {
  const workers = site.hosts.filter(({ roles }) => roles.includes("worker"));
  const only = workers.length === 1 ? workers[0]!.name : undefined;
  return programs.find(({ name }) => name === pod)?.host ?? only;
}
