import { type Site, withRole } from "../../../inventory/site";
import { accessOf } from "../../../provider/access";
import { localVolumes } from "../../volumes/local";
import { isClaim, siteVolumes } from "../../volumes/model";
import { volumeHosts, volumesDirectory } from "../../volumes/plan";
import { planAwaitedFolders } from "./host-folders";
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
    sizes: Object.fromEntries(sizes),
    namespaces: Object.fromEntries(site.releases.map(({ name, namespace }) => [name, namespace])),
    abandoned: [...(site.volumes?.abandon ?? []), ...(site.volumes?.erase ?? [])],
    directory: volumesDirectory(site),
    volumeHosts: volumeHosts(site).map(accessOf),
    awaited: planAwaitedFolders(site),
    workers: workers.map(accessOf),
    localHosts: localVolumes(site).length > 0 ? workers.map((worker) => worker.name) : [],
    stack,
  };
}
