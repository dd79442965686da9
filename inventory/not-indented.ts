import { isMap, isScalar, type Node, type Pair, type YAMLMap } from "yaml";
import type { Path } from "./fault";
import { schemaAt, shapeAt } from "./schema-at";
import { suggest } from "./suggest";

/** Entries that are not indented, and so are siblings of their section, which is left empty. */
export interface NotIndented {
  readonly section: Path;
  /** Key of the first entry. */
  readonly first: Node;
  readonly entries: readonly Pair[];
}

/**
 * Detected before any other validation. Otherwise, each of these entries would be a fault of its own, and those of a second
 * host would seem to be written twice.
 */
export function notIndented(map: YAMLMap, path: Path): NotIndented[] {
  const found: (NotIndented & { entries: Pair[] })[] = [];
  let empty: Path | undefined;
  for (const pair of map.items) {
    if (empty !== undefined && belongsInside(empty, pair)) {
      if (found.at(-1)?.section === empty) found.at(-1)!.entries.push(pair);
      else found.push({ section: empty, first: pair.key as Node, entries: [pair] });
    } else {
      const isEmpty = isScalar(pair.value) && pair.value.value === null;
      empty = isEmpty ? [...path, String(pair.key)] : undefined;
    }
  }
  return found;
}

function belongsInside(section: Path, { key, value }: Pair): boolean {
  const name = String(key);
  const beside = shapeAt(section.slice(0, -1)) ?? {};
  const fields = shapeAt(section);
  if (Object.hasOwn(beside, name)) return false;
  if (fields !== undefined) return Object.hasOwn(fields, name);
  // Any name is allowed there, but this one may be a misspelt sibling key.
  if (schemaAt([...section, name]) === undefined || suggest(name, Object.keys(beside)))
    return false;
  const entry = shapeAt([...section, name]);
  return (
    entry === undefined ||
    (isMap(value) && value.items.some((field) => Object.hasOwn(entry, String(field.key))))
  );
}
