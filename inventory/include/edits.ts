import { isDeepStrictEqual } from "node:util";
import { type Edit, withValues } from "../edit";
import { type Path, pathText } from "../fault";
import { isMapping } from "../is-mapping";
import { parseYaml } from "../parse";
import { positionOf, type SourceText, valueAt } from "../source";
import { type ReadIncluded, withIncludes } from "./resolve";

export interface Edited {
  readonly text: string;
  /** A sentence for each value of an included file that no longer applies. */
  readonly overrides: readonly string[];
}

/**
 * The text of a stack's own file, after which the whole inventory has these values. It repeats
 * nothing that an included file has already, and those stay as they are, since other stacks use
 * them too.
 * @throws UsageError as `withValues` does
 */
export function withOwnValues(own: SourceText, read: ReadIncluded, edits: readonly Edit[]): Edited {
  const { source, inherited } = withIncludes(parseYaml(own, "one key"), read);
  const overrides: string[] = [];
  const difference = (path: Path, wanted: unknown): unknown => {
    const under = valueAt(inherited.value, path);
    if (under === undefined || isDeepStrictEqual(under, wanted)) return wanted;
    if (!isMapping(under) || !isMapping(wanted)) {
      overrides.push(
        `${own.file} overrides ${pathText(path)} of ${positionOf(inherited, path).file}.`,
      );
      return wanted ?? null;
    }
    const names = Object.keys({ ...under, ...wanted }).filter(
      (name) => !isDeepStrictEqual(under[name], wanted[name]),
    );
    return Object.fromEntries(
      names.map((name) => [name, difference([...path, name], wanted[name])]),
    );
  };
  const needed = edits
    .filter(([path, value]) => !isDeepStrictEqual(valueAt(source.value, path), value))
    .map(([path, value]): Edit => [path, difference(path, value)]);
  return { text: withValues(own.text, ...needed), overrides };
}
