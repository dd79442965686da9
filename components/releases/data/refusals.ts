import type { Reader } from "#provider/kind";
import { shellScripts } from "#provider/shell-file";
import { findFolders, type Folders } from "../../data/volumes/live/folders";
import type { ReleaseDataInputs } from "../kinds/release-data/resource";
import { formerMounts } from "../../migrations/release-data";
import { type DataHosts, folderOf, type HostFolder } from "./copy-advice";
import { addedMounts, hiddenFilesFault } from "./hidden-files";
import { describeLeft, leftVolumes } from "./left-volumes";
import {
  type ClaimMount,
  claimMounts,
  containerKey,
  locationOfClaim,
  placeOf,
  type StoredMount,
  wholeNamespaceOf,
} from "./mounts";
import { arrivalFault, arrivals, departureFaults, type Refusal } from "./relocations";

const FIND_FILES = shellScripts(__dirname, "../live/has-files.sh")("find_files");

/** The inputs of ReleaseData that a command knows without Pulumi. */
export type DataPlaces = Omit<ReleaseDataInputs, "secrets" | "generated">;

/** Those of the last run. */
export const storedMountsOf = (live: DataPlaces | undefined, declared: DataPlaces) =>
  live?.mounts ?? formerMounts(live?.volumes ?? {}, declared);

/** Why a run would leave data behind. @param live as in the state */
export async function dataRefusals(
  reader: Reader,
  declared: DataPlaces,
  live?: DataPlaces,
): Promise<Refusal[]> {
  const before = storedMountsOf(live, declared);
  const left = leftVolumes(before, declared.mounts).filter(
    ({ from }) => !declared.abandoned.includes(placeOf(from.source)),
  );
  const arriving = arrivals(live?.volumes ?? {}, declared.volumes);
  const workers = declared.workers.map(({ host }) => host);
  const leaving = (live?.localHosts ?? []).filter((host) => !workers.includes(host));
  const added = addedMounts(before, declared.mounts, Object.keys(live?.namespaces ?? {})).filter(
    ({ release, container }) => !declared.abandoned.includes(containerKey(release, container!)),
  );
  if (left.length + arriving.length + leaving.length + added.length === 0) return [];
  const folders = await foldersOf(reader, declared, live);
  const circumstances = { ...declared, folders, workers };
  const hosts = { ...declared, workers: allWorkers(declared, live) };
  const isFilled = (mount: StoredMount) => mountHasFiles(reader, mount, folders, hosts);
  // If the new place already has data, the release is returning to it, or they were copied or
  // restored there.
  const stranded = await filtered(
    left,
    async ({ from, to }) => ((await isFilled(from)) ?? true) && !(to && (await isFilled(to))),
  );
  const misled = arriving.flatMap((arrival) => {
    const fault = arrivalFault(arrival, circumstances);
    return fault === undefined ? [] : { claim: arrival.claim, fault };
  });
  const reported = [
    ...stranded.map(({ from }) => placeOf(from.source)),
    ...misled.map(({ claim }) => claim),
  ];
  const empty = await filtered(
    added,
    async (mount) => !reported.includes(placeOf(mount.source)) && !(await isFilled(mount)),
  );
  const hiding = await Promise.all(empty.map((mount) => hiddenFilesFault(reader, mount, declared)));
  return [
    ...hiding.flatMap((text) => (text === undefined ? [] : { text })),
    ...stranded.map((volume) => ({
      text: describeLeft(volume, hosts, volume.to && declared.sizes[placeOf(volume.to.source)]),
    })),
    ...misled.map(({ fault }) => fault),
    ...departureFaults(leaving, reported, circumstances).map((text) => ({ text })),
  ];
}

export async function filtered<T>(items: readonly T[], passes: (item: T) => Promise<boolean>) {
  const verdicts = await Promise.all(items.map(passes));
  return items.filter((_, index) => verdicts[index]);
}

/** With those that leave in this run. */
const allWorkers = (declared: DataPlaces, live = declared) => [
  ...new Map(
    [...live.workers, ...declared.workers].map((worker) => [worker.host, worker]),
  ).values(),
];

/** Of the former and the declared claims. */
export function foldersOf(reader: Reader, declared: DataPlaces, live = declared): Promise<Folders> {
  const claims = [live, declared].flatMap(({ volumes }) => claimMounts(volumes));
  return findFolders(reader, { ...declared, workers: allWorkers(declared, live) }, [
    ...new Set(claims.map(({ claim }) => claim)),
  ]);
}

/** Undefined if no host can check. */
async function mountHasFiles(
  reader: Reader,
  mount: StoredMount,
  folders: Folders,
  hosts: DataHosts,
): Promise<boolean | undefined> {
  const { source } = mount;
  if ("claim" in source && source.subPath === undefined)
    return hasFiles(folders, { claim: source.claim, location: locationOfClaim(source) });
  const place = folderOf(mount, hosts);
  return place && folderHasFiles(reader, place);
}

/** Undefined if the host cannot check. */
export async function folderHasFiles(
  reader: Reader,
  { access, folder }: HostFolder,
): Promise<boolean | undefined> {
  if (access.offline === true) return undefined;
  const { code, stdout } = await reader.probe(access, { text: FIND_FILES, vars: { folder } });
  return code === 0 ? stdout !== "" : undefined;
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
