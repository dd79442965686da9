import type { Reader } from "../../../provider/kind";
import { findFolders, type Folders, sharedStorage } from "../../volumes/live/folders";
import type { ReleaseDataInputs } from "../kinds/release-data/resource";
import {
  type ClaimMount,
  claimMounts,
  describeLeft,
  leftVolumes,
  type StoredMount,
} from "./changes";
import { addedMounts, hiddenFilesFault } from "./hidden-files";
import { arrivalFault, arrivals, departureFaults, type Refusal } from "./relocations";

/** The inputs of ReleaseData that a command knows without Pulumi. */
export type DataPlaces = Omit<ReleaseDataInputs, "secrets">;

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
  const stranded = left.filter(
    ({ from, to }) => (hasFiles(folders, from) ?? true) && !(to && hasFiles(folders, to)),
  );
  const misled = arriving.flatMap((one) => {
    const fault = arrivalFault(one, circumstances);
    return fault === undefined ? [] : { claim: one.claim, fault };
  });
  const reported = [...stranded.map(({ from }) => from), ...misled].map(({ claim }) => claim);
  const isEmpty = ({ source }: StoredMount) =>
    "path" in source ||
    (!reported.includes(source.claim) &&
      !hasFiles(folders, { claim: source.claim, location: source.host ?? sharedStorage }));
  const hiding = await Promise.all(
    added.filter(isEmpty).map((mount) => hiddenFilesFault(reader, mount, declared)),
  );
  return [
    ...hiding.flatMap((text) => (text === undefined ? [] : { text })),
    ...stranded.map((one) => ({ text: describeLeft(one, one.to && declared.sizes[one.to.claim]) })),
    ...misled.map(({ fault }) => fault),
    ...departureFaults(leaving, reported, circumstances).map((text) => ({ text })),
  ];
}

/** Of the former and the declared claims. It also asks the workers that leave in this run. */
export function foldersOf(reader: Reader, declared: DataPlaces, live = declared): Promise<Folders> {
  const claims = [live, declared].flatMap(({ volumes }) => claimMounts(volumes));
  const workers = new Map([...live.workers, ...declared.workers].map((one) => [one.host, one]));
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
  const matches = (name: string) => name === claim || name.replace(/\/.*/, "/*") === claim;
  return there && [...there].some(([name, { content }]) => matches(name) && content === "files");
}
