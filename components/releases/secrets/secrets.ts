import { createHmac } from "node:crypto";
import { isMapping } from "#inventory/is-mapping";
import type { Release } from "../schema";

/** The stack's setting from which all generated secrets are derived. */
export const seedSetting = "secretSeed";

const mention = /\$\(secret:([^)]*)\)/g;

/** The placeholder for a secret in a string. */
export const mentionOf = (name: string) => `$(secret:${name})`;

/** The string values in plain data, at any depth. */
export function stringsIn(value: unknown): string[] {
  if (typeof value === "string") return [value];
  return Array.isArray(value) || isMapping(value) ? Object.values(value).flatMap(stringsIn) : [];
}

/**
 * The secrets that the strings in plain data refer to, each once and as written: "password",
 * "broker.password".
 */
export function mentionsIn(value: unknown): string[] {
  const matches = stringsIn(value).flatMap((text) => [...text.matchAll(mention)]);
  return [...new Set(matches.map(([, name]) => name!))];
}

/** @param secretValues by the names that `mentionsIn` finds */
export function withSecrets(text: string, secretValues: Readonly<Record<string, string>>): string {
  return text.replace(mention, (_, name: string) => secretValues[name]!);
}

/**
 * "wiki.password": a secret's site-wide name, which for a `given` secret is also its key in the
 * stack's configuration.
 */
export function fullName(release: string, name: string): string {
  return name.includes(".") ? name : `${release}.${name}`;
}

/** Every secret of the releases by its full name, and the stack's setting that it comes from. */
export function secretSettings(
  releases: readonly Pick<Release, "name" | "secrets">[],
): Map<string, string> {
  return new Map(
    releases.flatMap(({ name: release, secrets }) =>
      Object.entries(secrets ?? {}).map(([own, origin]) => {
        const name = fullName(release, own);
        return [name, origin === "given" ? name : seedSetting] as const;
      }),
    ),
  );
}

/**
 * 32 hexadecimal digits, which need no quoting in a URL, a shell or SQL. Databases keep the
 * password that they were initialised with, so the rule must never change.
 * @param name the full one
 */
export function generatedSecret(seed: string, name: string): string {
  return createHmac("sha256", seed).update(name).digest("hex").slice(0, 32);
}

/** The Helm release that has a chart's Secret. No release of an inventory has a dot in its name. */
export const secretsRelease = (release: string) => `${release}.secrets`;

/** The inventory's release that a Helm release belongs to. */
export const ownerOfRelease = (helmRelease: string) => helmRelease.replace(/\.secrets$/, "");

/** The Secret in which a chart gets the secrets of its release. */
export const ownSecretOf = (release: string) => `${release}-secrets`;

/** The name of a release's image pull secret. */
export const pullSecretOf = (release: string) => `${release}-registries`;
