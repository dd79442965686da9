import type { Site } from "../../inventory/site";

type Release = Site["releases"][number];

/** A volume on the disk of its pod's node. */
export interface LocalVolume {
  readonly release: Release;
  /** "NAMESPACE/NAME" */
  readonly claim: string;
  readonly host: string;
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
            }
          : [],
      ),
    ),
  );
  return [...new Map(all.map((one) => [one.claim, one])).values()];
}

/** The name of the one worker that a container can run on; undefined if there are several. */
export function workerOf(site: Site, { programs = [] }: Release, { pod }: { pod: string }) {
  const workers = site.hosts.filter(({ roles }) => roles.includes("worker"));
  const only = workers.length === 1 ? workers[0]!.name : undefined;
  return programs.find(({ name }) => name === pod)?.host ?? only;
}
