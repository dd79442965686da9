import type { Path } from "../fault";
import { isMapping } from "../is-mapping";
import { ownValue, type Position, positionKey, type Source } from "../source";

/** There a null is a value, with which Helm removes a default of the chart. */
const isInHelmValues = ([section, , field, key]: Path) =>
  section === "releases" && field === "values" && key !== undefined;

/**
 * Later sources win. Mappings are merged, anything else is replaced, and a spelled-out null removes an entry. A null that removes
 * nothing stays, so that the validation reports a misspelt name.
 */
export function mergeSources(sources: readonly Source[]): Source {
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
