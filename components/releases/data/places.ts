import { type Site, withRole } from "#inventory/site";
import { accessOf } from "#provider/access";
import { acceptedLosses } from "../../kubernetes/live/pods/unkept";
import { planImpliedNamespaces } from "../../migrations/default-namespace";
import { isClaim, siteVolumes } from "../../data/volumes/model";
import { volumeHosts, volumesDirectory } from "../../data/volumes/plan";
import { planAwaitedFolders } from "./host-folders";
import { planMounts } from "./mount-plan";
import { planDataUsers } from "./mounts";
import type { DataPlaces } from "./refusals";

/** Where the inventory declares the releases' data. */
export function planDataPlaces(site: Site, stack: string): DataPlaces {
  const sizes = siteVolumes(site)
    .filter(isClaim)
    .flatMap(({ release, claim, size }) => (release.chart ? [] : [[claim, size] as const]));
  const workers = withRole(site, "worker");
  return {
    volumes: Object.fromEntries(planDataUsers(site).map(({ key, volumes }) => [key, volumes])),
    mounts: planMounts(site),
    acceptedLosses: acceptedLosses(site),
    sizes: Object.fromEntries(sizes),
    namespaces: Object.fromEntries(site.releases.map(({ name, namespace }) => [name, namespace])),
    impliedNamespaces: planImpliedNamespaces(site),
    abandoned: [...(site.volumes?.abandon ?? []), ...(site.volumes?.erase ?? [])],
    directory: volumesDirectory(site),
    volumeHosts: volumeHosts(site).map(accessOf),
    awaited: planAwaitedFolders(site),
    workers: workers.map(accessOf),
    localHosts: workers.map((worker) => worker.name),
    stack,
  };
}
