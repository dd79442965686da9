import { sharedStorage } from "../../volumes/live/folders";
import { parseLocation } from "../../volumes/live/local-disk";
import { type ClaimMount, claimMounts, type DataVolumes, releasesIn } from "./mounts";
import { keepSecretsAdvice } from "./secret-changes";

/** A claim that is no longer declared although its application stays. */
export interface LeftVolume {
  readonly from: ClaimMount;
  /** The new claim in its place. @default absent: its container continues without one */
  readonly to?: ClaimMount | undefined;
}

/** Removing a container or a release together with its volume is not reported, unless a new one looks like its successor. */
export function leftVolumes(before: DataVolumes, after: DataVolumes): LeftVolume[] {
  const added = claimsOnlyIn(after, before);
  const byClaim = new Map<string, LeftVolume>();
  for (const from of claimsOnlyIn(before, after)) {
    const candidates = releasesIn(after).includes(from.release)
      ? added.filter(({ release }) => release === from.release)
      : added.filter(
          ({ release, mountPath }) =>
            !releasesIn(before).includes(release) && mountPath === from.mountPath,
        );
    const to = likeliestSuccessor(from, candidates);
    const containerStays = from.key in after;
    if (to !== undefined || containerStays) byClaim.set(from.claim, { from, to });
  }
  return [...byClaim.values()];
}

/** Of releases from images. A chart's preview tells of its own claims. */
function claimsOnlyIn(volumes: DataVolumes, others: DataVolumes): ClaimMount[] {
  const ofImages = (some: DataVolumes) =>
    claimMounts(some).filter(({ container }) => container !== undefined);
  const known = ofImages(others).map(({ claim }) => claim);
  return ofImages(volumes).filter(({ claim }) => !known.includes(claim));
}

function likeliestSuccessor(from: ClaimMount, candidates: readonly ClaimMount[]) {
  const atSamePath = candidates.filter(({ mountPath }) => mountPath === from.mountPath);
  const isOfSameContainer = ({ key }: ClaimMount) => key === from.key;
  return (
    atSamePath.find(isOfSameContainer) ??
    atSamePath[0] ??
    candidates.find(isOfSameContainer) ??
    candidates[0]
  );
}

/** @param size of the new claim */
export function describeLeft({ from, to }: LeftVolume, size = "1Gi"): string {
  const [namespace, name] = from.claim.split("/");
  const abandon = `add ${from.claim} to \`volumes.abandon\``;
  if (to === undefined)
    return (
      `${from.key} would run without the volume ${name}, which has its data. To keep using them, declare the volume at ` +
      `${from.mountPath} again. To go on without them, ${abandon}`
    );
  const formerNamespace = to.claim.startsWith(`${namespace}/`)
    ? ""
    : `\`namespace: ${namespace}\` for ${to.release} and `;
  const { disk } = parseLocation(from.location);
  const onDisk = disk ? `, disk: ${disk}` : "";
  const local = to.location === sharedStorage ? "" : `, local: true${onDisk}`;
  const write = `write ${formerNamespace}\`${to.mountPath}: { size: ${size}, name: ${name}${local} }\`.`;
  // Helm refuses a claim that another release still owns.
  const keep =
    to.release === from.release
      ? write
      : `run \`npx croft up\` without either release first, and then ${write} ${keepSecretsAdvice(from.release, to.release)}`;
  return (
    `${to.key} would start on the empty volume ${to.claim}, and leave the data of ${from.key} in ${from.claim}. To keep using ` +
    `them, ${keep} To start empty on purpose, ${abandon}`
  );
}
