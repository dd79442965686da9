import type { Site } from "#inventory/site";
import { suggest } from "#inventory/suggest";
import { passwordSetting } from "../../addons/registries/schema";
import type { ComponentFault } from "../../common/refuse";
import { lastingSecretAdvice, type Secrets } from "../../common/secrets";
import { secretSettings, seedSetting } from "./secrets";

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

/**
 * One for each value that the program passes, and that is no `given` secret of a release.
 * @param values by full name
 */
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
