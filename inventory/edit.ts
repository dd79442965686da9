/** The one place where commands edit an inventory. */
import { realpathSync, renameSync, statSync, writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { readText } from "./text-file";
import { type Path, pathText } from "./fault";
import { isMapping } from "./is-mapping";
import { onOneLine } from "./one-line";
import { inventoryData } from "./parse";
import { valueAt } from "./source";
import { offsetOf, splice } from "./splice";
import { UsageError } from "./usage-error";

/** A value to set, and the keys that lead to it. Mappings on the way are created. */
export type Edit = readonly [path: Path, value: unknown];

/**
 * An inventory's text with these values. Comments, order, quotes and spaces stay, which serialising
 * the parsed document would lose. No other value changes: if an anchor is edited, the aliases that
 * were not meant get its former value.
 * @throws UsageError when it is written in a way that cannot be edited safely
 */
export function withValues(text: string, ...edits: readonly Edit[]): string {
  const wanted = edits.reduce(withValue, inventoryData(text));
  const written = new Set<string>();
  for (let edited = text; ;) {
    const data = dataOrNothing(edited);
    // An anchor comes before its aliases, which may then need no edit.
    const [path] = differences(data, wanted, []).sort(
      (left, right) => offsetOf(edited, left) - offsetOf(edited, right),
    );
    if (path === undefined) return edited;
    if (path.length === 0 || written.has(pathText(path))) break;
    written.add(pathText(path));
    edited = splice(edited, path, wanted);
  }
  const advice = ([path, value]: Edit) =>
    `${pathText(path)} cannot be edited safely; write there by hand: ${onOneLine(value)}`;
  throw new UsageError(edits.map(advice).join("\n"));
}

function withValue(data: unknown, [[key, ...rest], value]: Edit): unknown {
  if (key === undefined) return value;
  return { ...(isMapping(data) && data), [key]: withValue(valueAt(data, [key]), [rest, value]) };
}

function dataOrNothing(text: string): unknown {
  try {
    return inventoryData(text);
  } catch {
    return undefined;
  }
}

/** The paths to write. A mapping with a key too many is written as a whole. */
function differences(data: unknown, wanted: unknown, path: Path): Path[] {
  if (isDeepStrictEqual(data, wanted)) return [];
  if (!isMapping(data) || !isMapping(wanted)) return [path];
  if (Object.keys(data).some((key) => !Object.hasOwn(wanted, key))) return [path];
  return Object.entries(wanted).flatMap(([key, inner]) =>
    differences(valueAt(data, [key]), inner, [...path, key]),
  );
}

/** Replaces the file atomically: a truncated inventory could be a valid one with fewer hosts. */
export function rewrite(path: string, change: (text: string) => string): void {
  const real = realpathSync(path);
  const next = `${real}.${process.pid}.new`;
  writeFileSync(next, change(readText(real, path)), { mode: statSync(real).mode });
  renameSync(next, real);
}
