import * as pulumi from "@pulumi/pulumi";
import { isMapping } from "#inventory/is-mapping";
import type { Site } from "#inventory/site";
import { suggest } from "#inventory/suggest";
import type { ComponentFault } from "../../common/refuse";
import { passwordSetting } from "../../addons/registries/schema";
import { lastingSecretAdvice, type Secrets } from "../../common/secrets";
import type { ReleasePlan } from "../plan";
import {
  fullName,
  generatedSecret,
  mentionsIn,
  pullSecretOf,
  secretSettings,
  seedSetting,
  withSecrets,
} from "./secrets";

const setCommand = (setting: string) => `npx croft secret set ${setting}`;

/** One for each setting that the registries or the releases' secrets need and the stack lacks. */
export function secretValueFaults(
  { releases, registries = [] }: Site,
  secrets: Secrets,
): ComponentFault[] {
  const faults = new Map<string, ComponentFault>();
  for (const { host } of registries) {
    const setting = passwordSetting(host);
    const reason = `has no password in the stack's configuration; run "${setCommand(setting)}"`;
    if (secrets.get(setting) === undefined)
      faults.set(setting, { path: `registries.${host}`, reason });
  }
  for (const [name, setting] of secretSettings(releases)) {
    if (faults.has(setting) || secrets.get(setting) !== undefined) continue;
    const set = setCommand(setting);
    const reason =
      setting === seedSetting
        ? `is generated from ${seedSetting}, which the stack lacks; ${lastingSecretAdvice(seedSetting)}`
        : `is not in the stack's configuration; run "${set}"`;
    faults.set(setting, { path: `releases.${name.replace(".", ".secrets.")}`, reason });
  }
  return [...faults.values()];
}

/** One for each value that the program passes, and that is no `given` secret of a release. @param values by full name */
export function programSecretFaults(
  { releases }: Site,
  values: Readonly<Record<string, unknown>>,
): ComponentFault[] {
  const given = [...secretSettings(releases)].flatMap(([name, setting]) =>
    name === setting ? name : [],
  );
  return Object.entries(values).flatMap(([name, value]) => {
    const path = `the secret ${name} of datacentre({ secrets })`;
    if (value === undefined)
      return { path, reason: "is undefined; pass a string or an output, or leave it out" };
    if (given.includes(name)) return [];
    const advice = suggest(name, given);
    const reason = advice
      ? `did you mean ${advice}?`
      : "name it RELEASE.NAME, and add `NAME: given` to the `secrets` of that release";
    return { path, reason: `is no \`given\` secret of this stack; ${reason}` };
  });
}

/** By full name, for a site without `secretValueFaults`. */
export function secretValuesOf(
  { releases }: Site,
  secrets: Secrets,
): Map<string, pulumi.Output<string>> {
  return new Map(
    [...secretSettings(releases)].map(([name, setting]) => {
      const value = pulumi.secret(secrets.get(setting)!);
      return [
        name,
        setting === seedSetting ? value.apply((seed) => generatedSecret(seed, name)) : value,
      ];
    }),
  );
}

/**
 * A plan's values with the secrets that they refer to. As little as possible is secret, so that a preview shows the rest.
 */
export function valuesWithSecrets(
  { name, values, secretsOf }: ReleasePlan,
  secretValues: ReadonlyMap<string, pulumi.Output<string>>,
): Record<string, unknown> {
  const namedIn = (value: unknown) => {
    const entries = mentionsIn(value).map(
      (secret) => [secret, secretValues.get(fullName(secretsOf ?? name, secret))!] as const,
    );
    return entries.length === 0 ? undefined : pulumi.all(Object.fromEntries(entries));
  };
  if (secretsOf !== undefined) {
    const secrets = namedIn(values["texts"]);
    return { ...values, ...(secrets && { secrets }) };
  }
  const filled = (value: unknown): unknown => {
    if (typeof value === "string")
      return namedIn(value)?.apply((known) => withSecrets(value, known)) ?? value;
    if (Array.isArray(value)) return value.map(filled);
    if (!isMapping(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, filled(inner)]));
  };
  return filled(values) as Record<string, unknown>;
}

/** The values of a release's own secrets, and of those of others that it refers to. */
export function secretsOfRelease(
  { name, values }: ReleasePlan,
  secretValues: ReadonlyMap<string, pulumi.Output<string>>,
): pulumi.Output<string>[] {
  const mentioned = mentionsIn(values).map((secret) => fullName(name, secret));
  return [...secretValues]
    .filter(([full]) => full.startsWith(`${name}.`) || mentioned.includes(full))
    .map(([, value]) => value);
}

/** The values of Croft's own chart for a plan's image pull secret, if it has one. For a site without `secretValueFaults`. */
export function pullSecretValues(
  site: Site,
  { name, secretsOf = name, registries }: ReleasePlan,
  secrets: Secrets,
): Record<string, unknown> {
  if (registries === undefined) return {};
  return { pullSecret: pullSecretOf(secretsOf), logins: loginsFor(site, registries, secrets) };
}

/** The user name and password of those of these registries that the site has a login for. */
export function loginsFor(
  site: Site,
  registries: readonly string[],
  secrets: Secrets,
): Record<string, unknown> {
  const logins = (site.registries ?? [])
    .filter(({ host }) => registries.includes(host))
    .map(({ host, username }) => [
      host,
      { username, password: pulumi.secret(secrets.get(passwordSetting(host))!) },
    ]);
  return Object.fromEntries(logins) as Record<string, unknown>;
}

/** For a site without `secretValueFaults`. */
export function registryPasswords(
  { registries = [] }: Site,
  secrets: Secrets,
): pulumi.Output<string>[] {
  return registries.map(({ host }) => secrets.get(passwordSetting(host))!);
}
