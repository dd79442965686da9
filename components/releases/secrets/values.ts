import * as pulumi from "@pulumi/pulumi";
import { isMapping } from "#inventory/is-mapping";
import type { Site } from "#inventory/site";
import { passwordSetting } from "../../addons/registries/schema";
import type { Secrets } from "../../common/secrets";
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
 * A plan's values with the secrets that they refer to. As little as possible is secret, so that a
 * preview shows the rest.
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

/**
 * The values of Croft's own chart for a plan's image pull secret, if it has one. For a site without
 * `secretValueFaults`.
 */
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
