import { command, replaceCommand } from "#inventory/suggest";
import {
  type Folders,
  hasData,
  type Location,
  locationsWithFiles,
  sharedStorage,
} from "../../data/volumes/live/folders";
import { directoryOn, parseLocation } from "../../data/volumes/live/local-disk";
import { claimMounts, type DataVolumes, isWholeNamespace } from "./mounts";

/** A volume that is not where it was in the last run, or that this run adds. */
export interface Arrival {
  readonly release: string;
  readonly claim: string;
  readonly to: Location;
  /** Undefined if it is added. */
  readonly from: Location | undefined;
}

export function arrivals(before: DataVolumes, after: DataVolumes): Arrival[] {
  const byClaim = (volumes: DataVolumes) =>
    new Map(claimMounts(volumes).map((mount) => [mount.claim, mount]));
  const olds = byClaim(before);
  return [...byClaim(after).values()]
    .filter(({ claim }) => !isWholeNamespace(claim))
    .map(({ release, claim, location }) => ({
      release,
      claim,
      to: location,
      from: olds.get(claim)?.location,
    }))
    .filter(({ from, to }) => from !== to);
}

export interface Circumstances {
  readonly stack: string;
  readonly folders: Folders;
  /** The declared workers, by name. */
  readonly workers: readonly string[];
  /** Claims whose data may be left behind. */
  readonly abandoned: readonly string[];
}

export interface Refusal {
  readonly text: string;
  /** `croft move` resolves it. @default absent: only the user can */
  readonly needsMove?: true;
}

/** Why a container would start on an empty or stale folder; undefined if it would not. */
export function arrivalFault(
  { release, claim, from, to }: Arrival,
  { stack, folders, workers, abandoned }: Circumstances,
): Refusal | undefined {
  const start = `${release} would look for ${claim} on ${to}`;
  const isKnown = from !== undefined && folders.get(from)?.has(claim) === true;
  // Even an empty one that is in use may get its first file at any moment.
  const source =
    isKnown && hasData(folders, from, claim)
      ? from
      : locationsWithFiles(folders, claim).find((location) => location !== to);
  if (source !== undefined && (isKnown || from === undefined)) {
    const { host } = parseLocation(source);
    const keep =
      source === sharedStorage || workers.includes(host) ? "" : `Keep ${host} as a worker. `;
    const advice = `leave this edit in place and run \`${command("move", `--stack ${stack}`)}\``;
    return {
      text: `${start}, but its data are on ${source}. ${keep}To move them, ${advice}`,
      needsMove: true,
    };
  }
  if (from === undefined || abandoned.includes(claim)) return undefined;
  // A host that has no folder for it may have been reinstalled, or may lack a disk. Other copies
  // may be stale.
  const hasArrived = isKnown ? hasData(folders, to, claim) : folders.get(to)?.get(claim)?.restored;
  if (hasArrived) return undefined;
  const { host: former } = parseLocation(from);
  const text =
    `${start}, but its data were on ${from}, where they cannot be found now. Bring them back, so that they can be moved. ` +
    `If they are lost, run \`${command("restore", `--release ${release} --stack ${stack}`)}\` first. ` +
    (from === sharedStorage || former === parseLocation(to).host
      ? ""
      : `If a new machine takes the place of ${former}, undo your edits instead, and run ${replaceCommand(former)}. `) +
    `To go on without them, add ${claim} to \`volumes.abandon\``;
  return { text };
}

/** Why these former workers cannot leave. @param reported claims that another refusal is about */
export function departureFaults(
  leaving: readonly string[],
  reported: readonly string[],
  { folders, abandoned }: Circumstances,
): string[] {
  return [...folders].flatMap(([location, its]) => {
    const { host, disk } = parseLocation(location);
    const claims = [...its]
      .flatMap(([claim, { content }]) => (content === "files" ? claim : []))
      .filter((claim) => !abandoned.includes(claim) && !reported.includes(claim))
      .join(", ");
    if (claims === "" || !leaving.includes(host)) return [];
    return (
      `${host} would no longer be a worker, but has the data of ${claims} in ${directoryOn(disk)}. Keep it until they are ` +
      `moved or erased (docs/guides/volumes.md). To leave them there, add ${claims} to \`volumes.abandon\``
    );
  });
}
