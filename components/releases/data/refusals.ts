import type { Reader } from "../../../provider/kind";
import { findFolders, type Folders } from "../../volumes/live/folders";
import type { ReleaseDataInputs } from "../kinds/release-data/resource";
import { addedMounts, hiddenFilesFault } from "./hidden-files";
import { describeLeft, leftVolumes } from "./left-volumes";
import {
  type ClaimMount,
  claimMounts,
  locationOfClaim,
  type StoredMount,
  wholeNamespaceOf,
} from "./mounts";
import { arrivalFault, arrivals, departureFaults, type Refusal } from "./relocations";

/** The inputs of ReleaseData that a command knows without Pulumi. */
export type DataPlaces = Omit<ReleaseDataInputs, "secrets" | "generated">;

/** Why a run would leave data behind. @param live as in the state */
export async function dataRefusals(
  reader: Reader,
  declared: DataPlaces,
  live?: DataPlaces,
): Promise<Refusal[]> {
  const before = live?.volumes ?? {};
  const left = leftVolumes(before, declared.volumes).filter(
    ({ from }) => !declared.abandoned.includes(from.claim),
  );
  const arriving = arrivals(before, declared.volumes);
  const workers = declared.workers.map(({ host }) => host);
  const leaving = (live?.localHosts ?? []).filter((host) => !workers.includes(host));
  const added = addedMounts(before, declared.volumes).filter(
    ({ key }) => !declared.abandoned.includes(key),
  );
  if (left.length + arriving.length + leaving.length + added.length === 0) return [];
  const folders = await foldersOf(reader, declared, live);
  const circumstances = { ...declared, folders, workers };
  // If the new claim already has data, the release is returning to an earlier volume.
  const stranded = left.filter(({ from, to }) => {
    const mayHaveData = hasFiles(folders, from) ?? true;
    const isReturning = to !== undefined && hasFiles(folders, to);
    return mayHaveData && !isReturning;
  });
  const misled = arriving.flatMap((arrival) => {
    const fault = arrivalFault(arrival, circumstances);
    return fault === undefined ? [] : { claim: arrival.claim, fault };
  });
  const reported = [...stranded.map(({ from }) => from), ...misled].map(({ claim }) => claim);
  const isEmpty = ({ source }: StoredMount) =>
    "path" in source ||
    (!reported.includes(source.claim) &&
      !hasFiles(folders, { claim: source.claim, location: locationOfClaim(source) }));
  const hiding = await Promise.all(
    added.filter(isEmpty).map((mount) => hiddenFilesFault(reader, mount, declared)),
  );
  return [
    ...hiding.flatMap((text) => (text === undefined ? [] : { text })),
    ...stranded.map((volume) => ({
      text: describeLeft(volume, volume.to && declared.sizes[volume.to.claim]),
    })),
    ...misled.map(({ fault }) => fault),
    ...departureFaults(leaving, reported, circumstances).map((text) => ({ text })),
  ];
}

/** Of the former and the declared claims. It also asks the workers that leave in this run. */
export function foldersOf(reader: Reader, declared: DataPlaces, live = declared): Promise<Folders> {
  const claims = [live, declared].flatMap(({ volumes }) => claimMounts(volumes));
  const workers = new Map(
    [...live.workers, ...declared.workers].map((worker) => [worker.host, worker]),
  );
  return findFolders(reader, { ...declared, workers: [...workers.values()] }, [
    ...new Set(claims.map(({ claim }) => claim)),
  ]);
}

/** Undefined if no host can check. The claim of a chart stands for all of its namespace. */
export function hasFiles(
  folders: Folders,
  { claim, location }: Pick<ClaimMount, "claim" | "location">,
) {
  const there = folders.get(location);
  const matches = (name: string) => name === claim || wholeNamespaceOf(name) === claim;
  return there && [...there].some(([name, { content }]) => matches(name) && content === "files");
}
