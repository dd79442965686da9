import { sortedEntries } from "#inventory/sorted-entries";
import { allowAdvice } from "../schema/allowances";
import {
  type ClaimMount,
  claimMounts,
  type DataVolumes,
  isWholeNamespace,
  parseKey,
  placeOf,
  releasesIn,
  type SecretDigests,
  type Source,
} from "./mounts";

export const keepSecretsAdvice = (former: string, next: string) =>
  `Generated secrets change with a release's name, but a database keeps its first password. While the inventory has the former name, ` +
  `print each with \`npx croft secret show ${former}.NAME\`; then declare it \`given\`, and run \`npx croft secret set ${next}.NAME\`.`;

/** A container that keeps its volumes but gets another secret. */
export interface SecretChange {
  readonly key: string;
  readonly sources: readonly Source[];
  /** Full names of the secrets whose values it loses, and of those whose values are new. */
  readonly lost: readonly string[];
  readonly gained: readonly string[];
}

/** What the containers have in the state, or get in the next declaration. */
interface VolumesAndSecrets {
  readonly volumes: DataVolumes;
  readonly secrets: SecretDigests;
}

/**
 * A renamed container is recognised by its claims. A secret that is only added or removed changes
 * no password.
 */
export function secretChanges(before: VolumesAndSecrets, after: VolumesAndSecrets): SecretChange[] {
  const removedKeys = Object.keys(before.volumes).filter((key) => !(key in after.volumes));
  return sortedEntries(after.volumes).flatMap(([key, mounts]) => {
    const sharedWith = (formerKey: string) => {
      const formerPlaces = Object.values(before.volumes[formerKey]!).map(placeOf);
      return Object.values(mounts).filter((source) => formerPlaces.includes(placeOf(source)));
    };
    const predecessor =
      key in before.volumes ? key : removedKeys.find((removed) => sharedWith(removed).length > 0);
    if (predecessor === undefined) return [];
    const sources = sharedWith(predecessor);
    const lost = valuesOnlyIn(before.secrets[predecessor], after.secrets[key]);
    const gained = valuesOnlyIn(after.secrets[key], before.secrets[predecessor]);
    if (sources.length === 0 || lost.length === 0 || gained.length === 0) return [];
    return { key, sources, lost, gained };
  });
}

/** The names of the secrets whose value the others lack. */
function valuesOnlyIn(digests: SecretDigests[string] = {}, others: SecretDigests[string] = {}) {
  const known = Object.values(others);
  return Object.keys(digests).filter((name) => !known.includes(digests[name]!));
}

export function describeSecretChange({ key, sources, lost, gained }: SecretChange): string {
  const what =
    lost.join() === gained.join()
      ? `a new value of the secret ${lost.join(", ")}`
      : `the secret ${gained.join(", ")} in place of ${lost.join(", ")}, and the new name has another value`;
  return (
    `${key} gets ${what}. Its data in ${sources.map(placeOf).join(", ")} may still require the old one, since a database ` +
    `reads its password only at its first start. Undo the change, or change the password in the application too. ` +
    allowAdvice(parseKey(key).release, "secret-changes")
  );
}

/**
 * The claims of new releases with secrets, in a namespace of another name. A rename takes two runs,
 * so the state cannot tell.
 */
export function possibleHeirs(
  before: DataVolumes,
  { volumes, secrets }: VolumesAndSecrets,
): ClaimMount[] {
  const known = releasesIn(before);
  return claimMounts(volumes).filter(
    ({ key, release, claim }) =>
      key in secrets &&
      !known.includes(release) &&
      !claim.startsWith(`${release}/`) &&
      !isWholeNamespace(claim),
  );
}

export const describeHeir = ({ key, release, claim }: ClaimMount) =>
  `${key} starts on the existing data of ${claim}, and needs the secrets that they were made with. ${keepSecretsAdvice("FORMER", release)}`;
