import { type Site, withRole } from "../../../inventory/site";
import { accessOf } from "../../../provider/access";
import { localVolumes } from "../../volumes/local";
import { volumeHosts, volumesDirectory } from "../../volumes/plan";
import { planDataUsers } from "./changes";
import { planAwaitedFolders } from "./host-folders";
import type { DataPlaces } from "./refusals";

/** Where the inventory declares the releases' data. */
export function planDataPlaces(site: Site, stack: string): DataPlaces {
  const sizes = site.releases.flatMap(({ namespace, programs = [] }) =>
    programs
      .flatMap(({ volumes }) => volumes)
      .flatMap((one) => ("claim" in one ? [[`${namespace}/${one.claim}`, one.size] as const] : [])),
  );
  const workers = withRole(site, "worker");
  return {
    volumes: Object.fromEntries(planDataUsers(site).map(({ key, volumes }) => [key, volumes])),
    sizes: Object.fromEntries(sizes),
    abandoned: [...(site.volumes?.abandon ?? []), ...(site.volumes?.erase ?? [])],
    directory: volumesDirectory(site),
    volumeHosts: volumeHosts(site).map(accessOf),
    awaited: planAwaitedFolders(site),
    workers: workers.map(accessOf),
    localHosts: localVolumes(site).length > 0 ? workers.map((one) => one.name) : [],
    stack,
  };
}
