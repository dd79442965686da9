import * as pulumi from "@pulumi/pulumi";
import type { Site } from "#inventory/site";
import { sha256 } from "#provider/text";
import { allows } from "../schema/allowances";
import { ReleaseData } from "../kinds/release-data/resource";
import { generatedSecretsOf, planDataUsers } from "./mounts";
import { planDataPlaces } from "./places";

/**
 * The resource that every release waits for, so that a run without a preview is refused before it changes any.
 * @param secretValues by full name
 */
export function dataGuard(
  name: string,
  site: Site,
  secretValues: ReadonlyMap<string, pulumi.Output<string>>,
  parent: pulumi.Resource,
): ReleaseData {
  const users = planDataUsers(site);
  const watched = users.filter(
    ({ release, volumes, secrets }) =>
      !allows(release, "secret-changes") && Object.keys(volumes).length > 0 && secrets.length > 0,
  );
  const digests = (names: readonly string[]) =>
    Object.fromEntries(names.map((secret) => [secret, secretValues.get(secret)!.apply(sha256)]));
  const secrets = pulumi.secret(
    Object.fromEntries(watched.map((user) => [user.key, digests(user.secrets)])),
  );
  const generated = pulumi.secret(digests(users.flatMap((user) => generatedSecretsOf(site, user))));
  const places = planDataPlaces(site, pulumi.getStack());
  return new ReleaseData(name, { ...places, secrets, generated }, { parent });
}
