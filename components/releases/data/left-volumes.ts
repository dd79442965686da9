/** The rule that no container starts on an empty folder while its data are in another one. */
import { posix } from "node:path";
import { sharedStorage } from "../../data/volumes/live/folders";
import { parseLocation } from "../../data/volumes/live/local-disk";
import { commandToCopy, type DataHosts, importCommand } from "./copy-advice";
import {
  containerKey,
  type DataVolumes,
  isPgdata,
  locationOfClaim,
  placeOf,
  releasesIn,
  type StoredMount,
  storedMounts,
} from "./mounts";
import { keepSecretsAdvice } from "./secret-changes";

/** A folder that is no longer declared although its application stays. */
export interface LeftVolume {
  readonly from: StoredMount;
  /** The new one in its place. @default absent: its container continues without one */
  readonly to?: StoredMount | undefined;
}

/**
 * Removing a container or a release together with its volume is not reported, unless a new one
 * looks like its successor.
 */
export function leftVolumes(before: DataVolumes, after: DataVolumes): LeftVolume[] {
  const added = mountsOnlyIn(after, before);
  const staying = Object.keys(after).map((key) => key.split("/", 2).join("/"));
  const byPlace = new Map<string, LeftVolume>();
  for (const from of mountsOnlyIn(before, after)) {
    const candidates = releasesIn(after).includes(from.release)
      ? added.filter(({ release }) => release === from.release)
      : added.filter(
          ({ release, mountPath }) =>
            !releasesIn(before).includes(release) && mountPath === from.mountPath,
        );
    const to = likeliestSuccessor(from, candidates);
    const containerStays = staying.includes(nameOf(from));
    const isReported = isPgdata(from) && byPlace.has(placeOf(from.source));
    if ((to !== undefined || containerStays) && !isReported)
      byPlace.set(placeOf(from.source), { from, to });
  }
  return [...byPlace.values()];
}

const nameOf = ({ release, container }: StoredMount) =>
  container === undefined ? release : containerKey(release, container);

/**
 * A claim is the same on every host, and `move` takes it along. Each release has its own use of a
 * `path`.
 */
function identityOf(mount: StoredMount): string {
  const { release, source } = mount;
  return JSON.stringify(
    "claim" in source
      ? [source.claim, source.subPath, isPgdata(mount)]
      : [source.path, source.host, release, isPgdata(mount)],
  );
}

function mountsOnlyIn(volumes: DataVolumes, others: DataVolumes): StoredMount[] {
  const known = new Set(storedMounts(others).map(identityOf));
  return storedMounts(volumes).filter(
    (mount) => !known.has(identityOf(mount)) && !("readOnly" in mount.source),
  );
}

function likeliestSuccessor(from: StoredMount, all: readonly StoredMount[]) {
  const candidates = all.filter((mount) => isPgdata(mount) === isPgdata(from));
  const atSamePath = candidates.filter(({ mountPath }) => mountPath === from.mountPath);
  const isOfSameContainer = (mount: StoredMount) => nameOf(mount) === nameOf(from);
  return (
    atSamePath.find(isOfSameContainer) ??
    atSamePath[0] ??
    candidates.find(isOfSameContainer) ??
    candidates[0]
  );
}

function describePlace({ source }: StoredMount): string {
  if ("claim" in source) return posix.join(source.claim, source.subPath ?? "");
  return source.host === sharedStorage ? source.path : `${source.host}:${source.path}`;
}

/** @param size of the new claim; undefined for a chart's */
export function describeLeft({ from, to }: LeftVolume, hosts: DataHosts, size?: string): string {
  const abandon = `add ${placeOf(from.source)} to \`volumes.abandon\``;
  if (to === undefined) {
    const { source } = from;
    const volume = "claim" in source ? source.claim.split("/")[1] : describePlace(from);
    const keep = isPgdata(from)
      ? "keep its PGDATA in that volume"
      : `declare the volume at ${from.mountPath} again`;
    return `${nameOf(from)} would run without the volume ${volume}, which has its data. To keep using them, ${keep}. To go on without them, ${abandon}`;
  }
  const what = isPgdata(to) ? "PGDATA" : "claim" in to.source ? "volume" : "folder";
  return (
    `${nameOf(to)} would start on the empty ${what} ${describePlace(to)}, and leave the data of ${nameOf(from)} in ` +
    `${describePlace(from)}. To keep using them, ${keepAdvice(from, to, hosts, size)} To start empty on purpose, ${abandon}`
  );
}

function keepAdvice(from: StoredMount, to: StoredMount, hosts: DataHosts, size = "1Gi"): string {
  const isChart = to.key !== nameOf(to);
  if (isChart || "path" in from.source || "path" in to.source) {
    const undo = isChart
      ? "set the chart's values so that it keeps the former place"
      : "undo the edit";
    const copy = isChart ? commandToCopy(from, to, hosts) : importCommand(from, to, hosts);
    return copy ? `${undo}, or copy them while nobody uses the application: ${copy}.` : `${undo}.`;
  }
  const [namespace, name] = from.source.claim.split("/");
  const formerNamespace = to.source.claim.startsWith(`${namespace}/`)
    ? ""
    : `\`namespace: ${namespace}\` for ${to.release} and `;
  const { disk } = parseLocation(locationOfClaim(from.source));
  const onDisk = disk ? `, disk: ${disk}` : "";
  const local = locationOfClaim(to.source) === sharedStorage ? "" : `, local: true${onDisk}`;
  const write = `write ${formerNamespace}\`${to.mountPath}: { size: ${size}, name: ${name}${local} }\`.`;
  // Helm refuses a claim that another release still owns.
  return to.release === from.release
    ? write
    : `run \`npx croft up\` without either release first, and then ${write} ${keepSecretsAdvice(from.release, to.release)}`;
}
