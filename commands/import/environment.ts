import type { Project } from "./compose/load";
import { parseEnv, unset } from "./compose/variables";
import type { Member } from "./members";

/** A service's variables, from its `env_file` and `environment`. Unset variables stay marked. */
export function environmentOf({ service, note }: Member, project: Project): Map<string, string> {
  const all = new Map<string, string>();
  for (const { path, required = true } of service.env_file ?? []) {
    const text = project.readPath(path)?.text;
    if (text === undefined && required)
      note(`without the variables of ${path}: the file is missing`);
    for (const [name, value] of parseEnv(text ?? "", project.variables)) all.set(name, value);
  }
  for (const [name, written] of Object.entries(service.environment ?? {})) {
    const value = written ?? project.variables.get(name) ?? all.get(name);
    if (value === undefined) note(`no value for ${name}: it is not in .env`);
    if (value === "" && /password/i.test(name)) note(`${name} is empty, as in the file`);
    all.set(name, value ?? unset(name));
  }
  return all;
}

/** Container names, keyed by the aliases that they had in Docker. */
export function aliasesOf(members: readonly Member[]): Map<string, string> {
  const links = members.flatMap(({ service }) => service.links ?? []).map((it) => it.split(":"));
  const aliases = new Map<string, string>();
  for (const { key, name, service, note } of members) {
    const others = [
      key,
      service.container_name,
      service.hostname,
      ...Object.values(service.networks ?? {}).flatMap((it) => it?.aliases ?? []),
      ...links.map(([to, alias]) => (to === key ? alias : undefined)),
    ].flatMap((alias) => (alias && !members.some((it) => it.name === alias) ? [alias] : []));
    for (const alias of others) aliases.set(alias, name);
    if (others.length > 0 && members.length > 1)
      note(
        `is reached as ${name}, no longer as ${[...new Set(others)].join(" or ")}: variables are corrected, commands and files are not`,
      );
  }
  return aliases;
}

/** A variable's value, with every host name in it passed through `rename`. */
export function withHosts(
  variable: string,
  value: string,
  rename: (host: string) => string,
): string {
  const hosts = /(host|hostname|server|addr|address)$/i.test(variable)
    ? /(?<=^|:\/\/|@)[a-z][\w-]*(?=(:\d+)?(\/|$))/gi
    : /(?<=:\/\/([^/\s]*@)?)[a-z][\w-]*(?=(:\d+)?(\/|$))|^[a-z][\w-]*(?=:\d+$)/gi;
  return value.replace(hosts, rename);
}
