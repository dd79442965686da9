/** An inventory together with the files that it includes. Pure. */
import { z } from "zod";
import type { Fault, Path } from "../fault";
import { isMapping } from "../is-mapping";
import type { Parsed } from "../parse";
import { relativePath } from "../schema/texts";
import { domainOf } from "../site-domain";
import { locate, ownValue, type Position, positionKey, type Source, valueAt } from "../source";

export const includeField = z
  .array(relativePath)
  .optional()
  .describe(
    "[Files that this one builds on](../guides/stacks.md), in YAML or TypeScript and relative to the project. Later ones win, and " +
      "this one wins over all. Mappings are merged, lists are replaced, and `null` removes an entry, except in `values`.",
  )
  .meta({ examples: [["stacks/shared.yaml"]] });

/** The content of an included file, or a function that makes it. */
export type Included = Parsed | ((domain: string | undefined) => Parsed);

/** @returns instead, why the file cannot be included: "does not exist" */
export type ReadIncluded = (file: string) => Included | { readonly obstacle: string };

export interface Resolved extends Parsed {
  /** In their order. */
  readonly included: readonly string[];
  /** What they give the stack's own file. */
  readonly inherited: Source;
}

/**
 * The files that an inventory includes.
 * @param inventory as parsed from its own file; it may have faults
 */
export const includesOf = (inventory: unknown): string[] =>
  includeField.safeParse(valueAt(inventory, ["include"])).data ?? [];

export const isTypeScript = (file: string) => file.endsWith(".ts");

/** With a fault, the source is that of the stack's own file. */
export function withIncludes(own: Parsed, read: ReadIncluded): Resolved {
  const written = valueAt(own.source.value, ["include"]);
  const included = includesOf(own.source.value);
  const alone = (faults: readonly Fault[]) => ({
    source: own.source,
    faults,
    included,
    inherited: mergeSources([]),
  });
  if (own.faults.length > 0 || written === undefined) return alone(own.faults);
  const faultAt = (path: (string | number)[], reason: string) =>
    locate(own.source, { path, reason });
  if (!includeField.safeParse(written).success)
    return alone([
      faultAt(
        ["include"],
        'must list paths relative to the project, without "./" and ".."; write it like [stacks/shared.yaml]',
      ),
    ]);

  const files = included.map((file, index): Included => {
    const found = read(file);
    if (!("obstacle" in found)) return found;
    return {
      source: mergeSources([]),
      faults: [faultAt(["include", index], `${file} ${found.obstacle}`)],
    };
  });
  const plain = files.flatMap((file) => (typeof file === "function" ? [] : file.source));
  const domain = domainOf(mergeSources([...plain, own.source]).value);
  const parsed = files.map((file) => (typeof file === "function" ? file(domain) : file));
  const faults = parsed.flatMap((file) =>
    file.faults.length > 0 ? file.faults : shapeFaults(file.source),
  );
  if (faults.length > 0) return alone(faults);

  const sources = parsed.map(({ source }) => source);
  const source = mergeSources([...sources, own.source]);
  if (domainOf(source.value) !== domain) {
    const path =
      valueAt(source.value, ["web", "domain"]) === undefined ? ["domain"] : ["web", "domain"];
    const reason =
      "is set by a function, which gets the domain as an argument; write it into the stack's own file";
    return alone([locate(source, { path, reason })]);
  }
  return { source, faults: [], included, inherited: mergeSources(sources) };
}

function shapeFaults(source: Source): Fault[] {
  if (!isMapping(source.value))
    return [
      locate(source, {
        path: [],
        reason: "must be a mapping; write sections of an inventory, such as `releases`",
      }),
    ];
  if (!("include" in source.value)) return [];
  const reason = "only a stack's own file can include others; move these into its list";
  return [locate(source, { path: ["include"], reason })];
}

/** There a null is a value, with which Helm removes a default of the chart. */
const isInHelmValues = ([section, , field, key]: Path) =>
  section === "releases" && field === "values" && key !== undefined;

/**
 * Later sources win. Mappings are merged, anything else is replaced, and a spelled-out null removes
 * an entry. A null that removes nothing stays, so that the validation reports a misspelt name.
 */
function mergeSources(sources: readonly Source[]): Source {
  const value = sources.reduce<unknown>(
    (under, source) => merge(under, source.value, [], source),
    {},
  );
  const positions = new Map<string, Position>();
  const note = (inner: unknown, path: Path): void => {
    const key = positionKey(path);
    const position = sources.findLast((source) => source.positions.has(key))?.positions.get(key);
    if (position !== undefined) positions.set(key, position);
    if (Array.isArray(inner)) inner.forEach((item, index) => note(item, [...path, index]));
    if (isMapping(inner)) for (const name of Object.keys(inner)) note(inner[name], [...path, name]);
  };
  note(value, []);
  return { value, positions };
}

function merge(under: unknown, over: unknown, path: Path, source: Source): unknown {
  if (!isMapping(under) || !isMapping(over)) return over;
  const merged = { ...under };
  for (const [name, value] of Object.entries(over)) {
    const inner = [...path, name];
    const isRemoval = source.positions.get(positionKey(inner))?.isRemoval && !isInHelmValues(inner);
    if (isRemoval && Object.hasOwn(under, name)) delete merged[name];
    else merged[name] = merge(ownValue(under, name), value, inner, source);
  }
  return merged;
}
