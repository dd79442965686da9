import { type Fault, type Finding, type Path, pathText } from "./fault";
import { isMapping } from "./is-mapping";

/** A file's name, for faults, and its text. */
export interface SourceText {
  readonly file: string;
  readonly text: string;
}

export interface Position {
  readonly file: string;
  /** From 1. */
  readonly line: number;
  /** From 1. */
  readonly column: number;
  /**
   * The text of an unquoted value that is read as something else, here or by other YAML parsers.
   * @default absent: it is what it looks like
   */
  readonly written?: string;
  /**
   * Whether its value is a spelled-out null. A key without a value is null too, but mostly a
   * mistake. @default false
   */
  readonly isRemoval?: true;
}

/** Plain data together with where each part of it was written. */
export interface Source {
  /** As JSON would hold it: mappings, arrays, strings, numbers, booleans, null. */
  readonly value: unknown;
  /** By `positionKey` of the path. A mapping's entry has the position of its key. */
  readonly positions: ReadonlyMap<string, Position>;
}

export function positionKey(path: Path): string {
  return JSON.stringify(path);
}

/** Where a path is written; for something that is missing, the position of its nearest parent. */
export function positionOf(source: Source, path: Path): Position {
  for (let length = path.length; length >= 0; length -= 1) {
    const position = source.positions.get(positionKey(path.slice(0, length)));
    if (position !== undefined) return position;
  }
  throw new Error("a source without the position of its root");
}

export function locate(source: Source, finding: Finding): Fault {
  const { file, line, column } = positionOf(source, finding.path);
  return { file, line, column, path: pathText(finding.path), reason: finding.reason };
}

/**
 * A mapping's own value for a name: a class may be called "constructor", and must not be found if
 * it does not exist.
 */
export function ownValue<Value>(
  mapping: Readonly<Record<string, Value>>,
  name: string,
): Value | undefined {
  return Object.hasOwn(mapping, name) ? mapping[name] : undefined;
}

/** The value at a path of keys in plain data. */
export function valueAt(data: unknown, path: Path): unknown {
  return path.reduce(
    (value, key) => (isMapping(value) ? ownValue(value, String(key)) : undefined),
    data,
  );
}
