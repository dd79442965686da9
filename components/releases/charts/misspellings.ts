/**
 * Helm ignores a value that no template reads. A chart's defaults list only some of its keys, and
 * none of its free-form maps, so a key counts as misspelt only if rendering proves it: it has no
 * effect as it is written, and would have one as the known key beside it.
 */
import { isMapping } from "#inventory/is-mapping";
import { suggest } from "#inventory/suggest";
import type { Fields } from "../../kubernetes/live/api/fields";
import type { Misspelling } from "./rendering";

/** @param render returns the chart's output for some values, or undefined if it refuses them */
export function findMisspellings(
  values: Fields,
  defaults: Fields,
  render: (values: Fields) => string | undefined,
): Misspelling[] {
  const suspects = suspectsIn(values, defaults, []);
  if (suspects.length === 0) return [];
  const linesOf = (variant: Fields) => render(variant)?.split("\n") ?? [];
  // A chart may generate passwords, whose lines differ each time.
  const [first, second] = [linesOf(values), linesOf(values)];
  const hasEffect = (variant: Fields) => {
    const lines = linesOf(variant);
    return (
      lines.length !== first.length ||
      lines.some((line, index) => line !== first[index] && first[index] === second[index])
    );
  };
  return suspects.filter(
    ({ path, meant }) =>
      !hasEffect(renamed(values, path, undefined)) && hasEffect(renamed(values, path, meant)),
  );
}

function suspectsIn(values: Fields, defaults: Fields, around: readonly string[]): Misspelling[] {
  const unwritten = Object.keys(defaults).filter((key) => !Object.hasOwn(values, key));
  return Object.entries(values).flatMap(([key, value]) => {
    const path = [...around, key];
    if (Object.hasOwn(defaults, key)) {
      const known = defaults[key];
      return isMapping(value) && isMapping(known) ? suspectsIn(value, known, path) : [];
    }
    const meant = suggest(key, unwritten);
    return meant === undefined ? [] : { path, meant };
  });
}

/** @param name undefined to remove the key */
function renamed(
  values: Fields,
  [key, ...below]: readonly string[],
  name: string | undefined,
): Fields {
  const { [key!]: value, ...others } = values;
  if (below.length > 0) return { ...others, [key!]: renamed(value as Fields, below, name) };
  return name === undefined ? others : { ...others, [name]: value };
}
