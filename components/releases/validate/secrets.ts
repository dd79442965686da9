import type { Draft } from "#inventory/draft";
import type { Finding, Path } from "#inventory/fault";
import { isMapping } from "#inventory/is-mapping";
import { shown } from "#inventory/one-line";
import { ownValue } from "#inventory/source";
import { suggest } from "#inventory/suggest";
import { type DraftContainer, found } from "./drafts";
import { fullName, mentionsIn, pullSecretOf, secretsRelease, stringsIn } from "../secrets/secrets";

/**
 * Helm reserves ten characters of a label for what it appends.
 * @see helm.sh, "The Chart Template Developer's Guide"
 */
export const longestRelease = 53;

/**
 * Start of a private key in text form, of any type. @see RFC 7468; PGP's block has the same form
 */
export const privateKey = /-----BEGIN [A-Z0-9 ]*PRIVATE KEY/;

/** Faults of the releases' `secrets`, and of the strings that refer to them. */
export function secretFindings(draft: Draft, containers: readonly DraftContainer[]): Finding[] {
  const longest = longestRelease - secretsRelease("").length;
  return [
    ...Object.entries(draft.inventory.releases ?? {}).flatMap(
      ([release, { chart, secrets, values } = {}]) => [
        ...found(
          ["releases", release],
          chart &&
            (secrets || stringsIn(values).includes(pullSecretOf(release))) &&
            release.length > longest &&
            `has more than the ${longest} characters that a chart with \`secrets\` may have; shorten it`,
        ),
        ...Object.keys(secrets ?? {}).flatMap((name) =>
          found(
            ["releases", release, "secrets", name],
            !/^[a-z][\w-]{0,99}$/i.test(name) &&
              "is not a valid secret name; rename it with letters, digits, _ and -, like smtp-password",
          ),
        ),
        ...eachText(values, ["releases", release, "values"], (text) =>
          unknownReason(draft, release, text),
        ),
      ],
    ),
    ...containers.flatMap(({ release, path, config }) => [
      ...eachText({ environment: config.environment, files: config.files }, path, (text) =>
        privateKey.test(text)
          ? "holds a private key, which does not belong here; remove it and write $(secret:NAME), with NAME as `given` in `secrets`"
          : unknownReason(draft, release, text),
      ),
      ...eachText(commandsOf(config), path, (text) =>
        mentionsIn(text).length === 0
          ? undefined
          : "would expose a secret in the host's process list; remove it here, and pass it in `environment` or `files`",
      ),
    ]),
  ];
}

function commandsOf({ command, entrypoint, healthcheck }: DraftContainer["config"]) {
  return { command, entrypoint, healthcheck };
}

function eachText(
  value: unknown,
  path: Path,
  reason: (text: string) => string | undefined,
): Finding[] {
  if (typeof value === "string") return found(path, reason(value));
  const inner = Array.isArray(value)
    ? [...value.entries()]
    : isMapping(value)
      ? Object.entries(value)
      : [];
  return inner.flatMap(([step, item]) => eachText(item, [...path, step], reason));
}

function unknownReason(
  { inventory, isRefused }: Draft,
  own: string,
  text: string,
): string | undefined {
  // The container would use the misspelt reference itself as its secret.
  const [typo, meant] =
    /\$(?:\{secrets?[:.]|\(secrets[:.]|\(secret\.)([\w][\w.-]*)[)}]/.exec(text) ?? [];
  if (typo !== undefined) return `${typo} is not a secret reference; write $(secret:${meant})`;
  for (const mention of mentionsIn(text)) {
    const [release = "", name = ""] = fullName(own, mention).split(/\.(.*)/s);
    const path = ["releases", release, "secrets", name];
    const entry = ownValue(inventory.releases ?? {}, release);
    const names = Object.keys(entry?.secrets ?? {});
    if (names.includes(name) || [2, 3, 4].some((depth) => isRefused(path.slice(0, depth))))
      continue;
    if (entry === undefined)
      return `refers to a secret of ${shown(release)}, which is not a release; write the name of one before the dot`;
    const near = suggest(name, names);
    const advice = near
      ? `write $(secret:${release === own ? "" : `${release}.`}${near})`
      : `add \`${shown(name)}: generated\` to releases.${release}.secrets`;
    return `${shown(name)} is not among the \`secrets\` of ${release}; ${advice}`;
  }
  return undefined;
}
