import type { Site } from "../../../inventory/site";
import { sortedEntries } from "../../../inventory/sorted-entries";
import { type Location, sharedStorage } from "../../volumes/live/folders";
import { parseLocation } from "../../volumes/live/local-disk";
import { isClaim, type Volume, volumesOf } from "../../volumes/model";
import { allowAdvice } from "../schema/allowances";
import { fullName, mentionsIn } from "../secrets/secrets";
import type { Release } from "../schema";

/** A claim as "NAMESPACE/NAME", with its location as `host` if it is local; or a writable folder of a host. */
export type Source = { readonly claim: string; readonly host?: string } | { readonly path: string };

/**
 * What each container keeps its data in, by "RELEASE/CONTAINER" and by mount path. The containers of a chart are unknown, so it
 * has the key "RELEASE", its rendered claims by name, and with secrets the claim "NAMESPACE/*".
 */
export type DataVolumes = Readonly<Record<string, Readonly<Record<string, Source>>>>;

/** By the same keys, a digest of each secret that it gets, by the secret's full name. */
export type SecretDigests = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** A container that can have data. */
export interface DataUser {
  readonly key: string;
  readonly release: Release;
  readonly volumes: Readonly<Record<string, Source>>;
  /** Full names. */
  readonly secrets: readonly string[];
}

/** All containers of releases from images, and the charts that have secrets or claims. */
export function planDataUsers(site: Site): DataUser[] {
  return site.releases.flatMap((release): DataUser[] => {
    const { name, namespace, programs, values } = release;
    const own = volumesOf(site, release);
    const named = (names: string[]) => [...new Set(names.map((one) => fullName(name, one)))].sort();
    if (programs === undefined) {
      const secrets = named([...Object.keys(release.secrets ?? {}), ...mentionsIn(values)]);
      const volumes: Record<string, Source> =
        secrets.length > 0 ? { "*": { claim: `${namespace}/*` } } : {};
      for (const volume of own.filter(isClaim)) volumes[volume.claim] = sourceOf(volume);
      return Object.keys(volumes).length === 0 ? [] : [{ key: name, release, volumes, secrets }];
    }
    return programs.map((container) => ({
      key: `${name}/${container.name}`,
      release,
      volumes: Object.fromEntries(
        own.flatMap((volume) =>
          volume.mounts
            .filter((one) => one.container === container.name && (isClaim(volume) || !one.readOnly))
            .map(({ mountPath }) => [mountPath, sourceOf(volume)]),
        ),
      ),
      secrets: named(mentionsIn([container.environment, container.files])),
    }));
  });
}

function sourceOf(volume: Volume): Source {
  if (volume.kind === "path") return { path: volume.name };
  const { claim, location } = volume;
  return { claim, ...(location !== sharedStorage && { host: location }) };
}

/** A volume as one container mounts it, in the state or in the next declaration. */
export interface StoredMount {
  readonly key: string;
  readonly release: string;
  readonly mountPath: string;
  readonly source: Source;
}

export const storedMounts = (volumes: DataVolumes): StoredMount[] =>
  sortedEntries(volumes).flatMap(([key, mounts]) =>
    sortedEntries(mounts).map(([mountPath, source]) => ({
      key,
      release: releaseOf(key),
      mountPath,
      source,
    })),
  );

/** A claim as one container mounts it. */
export interface ClaimMount {
  readonly key: string;
  readonly release: string;
  readonly mountPath: string;
  readonly claim: string;
  readonly location: Location;
}

export function claimMounts(volumes: DataVolumes): ClaimMount[] {
  return storedMounts(volumes).flatMap(({ source, ...mount }) =>
    "claim" in source
      ? { ...mount, claim: source.claim, location: source.host ?? sharedStorage }
      : [],
  );
}

const releaseOf = (key: string) => key.split("/")[0]!;

/** A claim that is no longer declared although its application stays. */
export interface LeftVolume {
  readonly from: ClaimMount;
  /** The new claim in its place. @default absent: its container continues without one */
  readonly to?: ClaimMount | undefined;
}

/** Removing a container or a release together with its volume is not reported, unless a new one looks like its successor. */
export function leftVolumes(before: DataVolumes, after: DataVolumes): LeftVolume[] {
  const ofImages = (volumes: DataVolumes) =>
    claimMounts(volumes).filter(({ key, release }) => key !== release);
  const [olds, news] = [ofImages(before), ofImages(after)];
  const without = (some: ClaimMount[], others: ClaimMount[]) =>
    some.filter(({ claim }) => !others.some((other) => other.claim === claim));
  const has = (volumes: DataVolumes, release: string) =>
    Object.keys(volumes).some((key) => releaseOf(key) === release);
  const added = without(news, olds);
  const left = without(olds, news).flatMap((from): LeftVolume[] => {
    const samePath = ({ mountPath }: ClaimMount) => mountPath === from.mountPath;
    const sameContainer = ({ key }: ClaimMount) => key === from.key;
    const candidates = has(after, from.release)
      ? added.filter(({ release }) => release === from.release)
      : added.filter((one) => !has(before, one.release) && samePath(one));
    const to =
      candidates.find((one) => samePath(one) && sameContainer(one)) ??
      candidates.find(samePath) ??
      candidates.find(sameContainer) ??
      candidates[0];
    return to !== undefined || from.key in after ? [{ from, to }] : [];
  });
  return [...new Map(left.map((one) => [one.from.claim, one])).values()];
}

const keepSecretsAdvice = (former: string, next: string) =>
  `Generated secrets change with a release's name, but a database keeps its first password. While the inventory has the former name, ` +
  `print each with \`npx croft secret show ${former}.NAME\`; then declare it \`given\`, and run \`npx croft secret set ${next}.NAME\`.`;

/** @param size of the new claim */
export function describeLeft({ from, to }: LeftVolume, size = "1Gi"): string {
  const [namespace, name] = from.claim.split("/");
  const abandon = `add ${from.claim} to \`volumes.abandon\``;
  if (to === undefined)
    return (
      `${from.key} would run without the volume ${name}, which has its data. To keep using them, declare the volume at ` +
      `${from.mountPath} again. To go on without them, ${abandon}`
    );
  const moved = to.claim.startsWith(`${namespace}/`)
    ? ""
    : `\`namespace: ${namespace}\` for ${to.release} and `;
  const { disk } = parseLocation(from.location);
  const local =
    to.location === sharedStorage ? "" : `, local: true${disk ? `, disk: ${disk}` : ""}`;
  // Helm refuses a claim that another release still owns.
  const first =
    to.release === from.release
      ? ""
      : `run \`npx croft up\` without either release first, and then `;
  return (
    `${to.key} would start on the empty volume ${to.claim}, and leave the data of ${from.key} in ${from.claim}. To keep using ` +
    `them, ${first}write ${moved}\`${to.mountPath}: { size: ${size}, name: ${name}${local} }\`. ${first && `${keepSecretsAdvice(from.release, to.release)} `}To start empty on purpose, ${abandon}`
  );
}

/** A container that keeps its volumes but gets another secret. */
export interface SecretChange {
  readonly key: string;
  readonly sources: readonly Source[];
  /** Full names of the secrets whose values it loses, and of those whose values are new. */
  readonly lost: readonly string[];
  readonly gained: readonly string[];
}

interface Declared {
  readonly volumes: DataVolumes;
  readonly secrets: SecretDigests;
}

/** A renamed container is recognised by its claims. A secret that is only added or removed changes no password. */
export function secretChanges(before: Declared, after: Declared): SecretChange[] {
  return sortedEntries(after.volumes).flatMap(([key, mounts]) => {
    const keptFrom = (old: string) =>
      Object.values(mounts).filter((source) =>
        Object.values(before.volumes[old]!).some((one) => placeOf(one) === placeOf(source)),
      );
    const predecessor =
      key in before.volumes
        ? key
        : Object.keys(before.volumes).find(
            (old) => !(old in after.volumes) && keptFrom(old).length > 0,
          );
    if (predecessor === undefined) return [];
    const [olds = {}, news = {}] = [before.secrets[predecessor], after.secrets[key]];
    const only = (some: typeof olds, others: typeof olds) =>
      Object.keys(some).filter((name) => !Object.values(others).includes(some[name]!));
    const change = {
      key,
      sources: keptFrom(predecessor),
      lost: only(olds, news),
      gained: only(news, olds),
    };
    return [change.sources, change.lost, change.gained].every(({ length }) => length > 0)
      ? [change]
      : [];
  });
}

const placeOf = (source: Source) => ("claim" in source ? source.claim : source.path);

export function describeSecretChange({ key, sources, lost, gained }: SecretChange): string {
  const what =
    lost.join() === gained.join()
      ? `a new value of the secret ${lost.join(", ")}`
      : `the secret ${gained.join(", ")} in place of ${lost.join(", ")}, and the new name has another value`;
  return (
    `${key} gets ${what}. Its data in ${sources.map(placeOf).join(", ")} may still require the old one, since a database ` +
    `reads its password only at its first start. Undo the change, or change the password in the application too. ` +
    allowAdvice(releaseOf(key), "secret-changes")
  );
}

/** The claims of new releases with secrets, in a namespace of another name. A rename takes two runs, so the state cannot tell. */
export function possibleHeirs(before: DataVolumes, { volumes, secrets }: Declared): ClaimMount[] {
  const known = Object.keys(before).map(releaseOf);
  return claimMounts(volumes).filter(
    ({ key, release, claim }) =>
      key in secrets &&
      !known.includes(release) &&
      !claim.startsWith(`${release}/`) &&
      !claim.endsWith("*"),
  );
}

export const describeHeir = ({ key, release, claim }: ClaimMount) =>
  `${key} starts on the existing data of ${claim}, and needs the secrets that they were made with. ${keepSecretsAdvice("FORMER", release)}`;
