import { z } from "zod";
import { type Finding, type Path, pathText } from "./fault";
import { foreignKey, foreignSection } from "./foreign-fields";
import { isMapping } from "./is-mapping";
import { schemaAt, shapeAt } from "./schema-at";
import { inventory } from "./schema/inventory";
import { suggest } from "./suggest";

/** A finding for an unknown key, with the key that was probably meant. @param mapping the one that has the key */
export function unknownKey(path: Path, mapping: Readonly<Record<string, unknown>>): Finding {
  const around = path.slice(0, -1);
  const key = String(path.at(-1));
  const known = Object.keys(shapeAt(around) ?? {});
  const [, name = "", rest] = /^(\w+):(\S+)$/.exec(key) ?? [];
  if (known.includes(name)) {
    const reason = `has no space after the colon; write \`${name}: ${rest}\``;
    return { path, reason, meant: [...around, name] };
  }
  if (path[0] === "releases" && path.length === 3 && repositoryKeys.includes(key)) {
    const reason =
      "is unknown here; remove it, and write the repository's URL and the chart's name together, like `chart: https://charts.example.org/wiki` and `version: 1.2.3`";
    return { path, reason };
  }
  const foreign = foreignKey(path, mapping);
  if (foreign !== undefined) return foreign;
  const absent = known.filter((other) => !Object.hasOwn(mapping, other));
  const similar = suggest(key, absent);
  // Misspelt `values` may look like a release of that name.
  const isTypo = similar && schemaAt([...around, similar])?.safeParse(mapping[key]).success;
  const outside = overIndented(path, mapping[key]);
  if (outside?.meant && (!isTypo || shapeAt(outside.meant.slice(0, -1)))) return outside;
  const meant = similar ?? byValue(path, mapping[key], absent);
  const ofSection = meant === undefined && path.length === 1 && foreignSection(key);
  if (ofSection) return { path, reason: ofSection };
  return meant === undefined
    ? { path, reason: `is unknown here; remove it (known here: ${known.sort().join(", ")})` }
    : { path, reason: `is unknown; did you mean ${meant}?`, meant: [...around, meant] };
}

/** The keys that other tools use for a repository's URL. */
const repositoryKeys = ["repo", "repository"];

/**
 * The only absent key that accepts the value, if there is further evidence for it: it is required (`ip` for `address`), ends
 * like the written one (`mtu` for `linkMtu`), or is a top-level section (`k8s` for `kubernetes`).
 */
function byValue(path: Path, value: unknown, absent: readonly string[]): string | undefined {
  const written = String(path.at(-1)).toLowerCase();
  const isSection = path.length === 1 && isMapping(value);
  const [only, second] = absent.filter((key) => {
    const schema = schemaAt([...path.slice(0, -1), key], false);
    const likely =
      isSection || !(schema instanceof z.ZodOptional) || key.toLowerCase().endsWith(written);
    return likely && schema?.safeParse(value).success;
  });
  return second === undefined ? only : undefined;
}

/** If the key is valid at an outer level, a finding that names the nearest one. */
function overIndented(path: Path, value: unknown): Finding | undefined {
  const key = path.at(-1)!;
  for (let depth = path.length - 2; depth >= 0; depth -= 1) {
    const outer = [...path.slice(0, depth), key];
    if (!fits(schemaAt(outer), value)) continue;
    const parent = pathText(path.slice(0, -1));
    const reason = `belongs outside ${parent}; align it with ${pathText([path[depth]!])}`;
    return { path, reason, meant: outer };
  }
  return undefined;
}

/**
 * Whether a value has the type that a schema expects; for a section, whether most of its keys belong to that section,
 * and most of those that the section requires are there. A host's address alone may be another tool's `ssh:`.
 */
function fits(schema: z.ZodType | undefined, value: unknown): boolean {
  if (schema instanceof z.ZodObject) {
    const keys = isMapping(value) ? Object.keys(value) : [];
    const known = keys.filter((key) => Object.hasOwn(schema.shape, key));
    const required = Object.keys(schema.shape).filter(
      (key) => !(schema.shape[key] instanceof z.ZodOptional),
    );
    const present = required.filter((key) => keys.includes(key));
    return known.length * 2 > keys.length && present.length * 2 >= required.length;
  }
  if (schema instanceof z.ZodRecord)
    return isMapping(value) && Object.values(value).every((entry) => isMapping(entry));
  return schema?.safeParse(value).success ?? false;
}

/** Groups of hosts, which other tools have. Whatever a host requires would be reported as missing from them. */
export function hostGroups(value: unknown): Finding[] {
  const hosts = isMapping(value) && isMapping(value["hosts"]) ? value["hosts"] : {};
  return Object.entries(hosts)
    .filter(([, group]) => isMapping(group) && Object.keys(group).length > 0)
    .filter(([name, group]) =>
      Object.values(group as object).every((host) => fits(schemaAt(["hosts", name]), host)),
    )
    .map(([name]) => ({
      path: ["hosts", name],
      reason:
        "contains hosts, but there are no groups of hosts; remove this line, and align them with the others",
    }));
}

/** Sections written inside another one in which every name is allowed. Faults about their fields would only confuse. */
export function misplacedSections(value: unknown): Finding[] {
  if (!isMapping(value)) return [];
  return Object.entries(value).flatMap(([section, entries]) =>
    !isMapping(entries) || !(schemaAt([section]) instanceof z.ZodRecord)
      ? []
      : Object.entries(entries)
          .filter(([name]) => Object.hasOwn(inventory.shape, name) && !Object.hasOwn(value, name))
          .filter(([, entry]) => isMapping(entry) && Object.keys(entry).length > 0)
          .flatMap(([name, entry]) => overIndented([section, name], entry) ?? []),
  );
}
