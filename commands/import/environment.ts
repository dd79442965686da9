import { textOf } from "./compose/files";
import type { Project } from "./compose/load";
import { parseEnv } from "./compose/variables";
import { type Aliases, withoutAliases } from "./docker-names";
import { imageName, type Member } from "./members";
import { type Note, shortList } from "./notes";
import { isSecretName, Secrets } from "./secrets";

/** The variables of all containers. */
export interface Variables {
  readonly secrets: Secrets;
  /** Each member's `environment`, with references in place of secrets. */
  readonly environments: ReadonlyMap<Member, Readonly<Record<string, string>>>;
  /** Each member's variables as they were written, also those without a value. */
  readonly written: ReadonlyMap<Member, readonly (readonly [string, string])[]>;
  readonly notes: readonly Note[];
}

export function variablesOf(
  members: readonly Member[],
  project: Project,
  aliases: Aliases,
): Variables {
  const declared = new Map(members.map((member) => [member, [...declaredBy(member, project)]]));
  const written = new Map(
    [...declared].map(([member, all]) => [
      member,
      all.map(([name, value]) => [name, value ?? ""] as const),
    ]),
  );
  const names = members.map(({ name }) => name);
  const secrets = new Secrets(
    [
      ...[...written.values()].flat(),
      ...members.flatMap(({ key }) => [...project.variablesFor(key)]),
    ],
    [...names, ...aliases.keys(), ...members.map(({ service }) => imageName(service))],
  );
  const environments = new Map<Member, Record<string, string>>();
  for (const [member, variables] of declared) {
    const entries = variables.flatMap(([name, value]) => {
      if (value === undefined) return [];
      const text = secrets.hide(name, withoutAliases(member, [name, value], aliases));
      if (
        /.host$/i.test(name) &&
        /^[a-z][\w-]*$/i.test(text) &&
        ![...names, "localhost", "true", "false", "null"].includes(text)
      )
        member.warn(
          `${name} is ${text}, but no container here has that name; for one of another release, write CONTAINER.RELEASE`,
        );
      // An empty value would override the image's default.
      return text === "" && value !== "" ? [] : [[name, text] as const];
    });
    environments.set(member, Object.fromEntries(entries));
  }
  const unset = [...declared.values()]
    .flat()
    .flatMap(([name, value]) => (value === undefined ? [name] : []))
    .sort((left, right) => Number(isSecretName(right)) - Number(isSecretName(left)));
  const text = `left out, as in Compose, because .env gives them no value: ${shortList(unset)}`;
  return { secrets, environments, written, notes: unset.length ? [{ text, breaks: false }] : [] };
}

/**
 * From `env_file` and `environment`. A variable that is only passed through is undefined if nothing
 * sets it.
 */
function declaredBy(
  { key, service, warn }: Member,
  project: Project,
): Map<string, string | undefined> {
  const all = new Map<string, string | undefined>();
  const variables = project.variablesFor(key);
  for (const { path, required = true } of service.env_file ?? []) {
    const found = project.readPath(path);
    const text = found && textOf(path, found);
    if (text === undefined && required)
      warn(`without the variables of ${path}: the file is missing`);
    for (const [name, value] of parseEnv(text ?? "", variables)) all.set(name, value);
  }
  for (const [name, written] of Object.entries(service.environment ?? {}))
    all.set(name, written ?? variables.get(name) ?? all.get(name));
  return all;
}
