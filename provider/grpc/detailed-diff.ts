import { isMapping } from "../../inventory/is-mapping";
import type { DiffKind } from "./handlers";
import { isUnknown } from "./sentinels";

/** Whether a difference under a top-level property needs a replacement. */
export type ReplaceRule = (property: string, path: string) => boolean;

const NEVER: ReplaceRule = () => false;

/**
 * Whether two values mean the same although they are written differently; asked at every level,
 * outermost first.
 */
export type SameRule = (old: unknown, now: unknown) => boolean;

/**
 * Every difference between two sets of properties, by path, as deep as it goes: `packages.haproxy`,
 * `dropIns["10-croft.conf"]`, `rules[3].port`. An unknown new value differs from everything. A
 * `null` equals an absent property, since the wire format does not always distinguish them.
 */
export function detailedDiff(
  olds: Readonly<Record<string, unknown>>,
  news: Readonly<Record<string, unknown>>,
  replaces: ReplaceRule = NEVER,
  same?: SameRule,
): Map<string, DiffKind> {
  const diffs = new Map<string, DiffKind>();
  for (const property of keysOf(olds, news)) {
    const path = propertyPath("", property);
    const note: Note = (at, kind) =>
      diffs.set(at, replaces(property, at) ? (`${kind}-replace` as DiffKind) : kind);
    compare(path, olds[property], news[property], note, same);
  }
  return diffs;
}

/** Appends a key to a path in the engine's own notation. */
export function propertyPath(parent: string, key: string): string {
  if (!/^[A-Za-z_$][\w$]*$/.test(key)) {
    return `${parent}[${JSON.stringify(key)}]`;
  }
  return parent === "" ? key : `${parent}.${key}`;
}

/** Deep equality of JSON values, in which absent equals `null`. */
export function sameValue(left: unknown, right: unknown): boolean {
  let same = true;
  compare("", left, right, () => {
    same = false;
  });
  return same;
}

type Note = (path: string, kind: "add" | "delete" | "update") => unknown;

function compare(path: string, old: unknown, now: unknown, note: Note, same?: SameRule): void {
  if (same?.(old, now) === true) {
    return;
  }
  const absentOld = old === undefined || old === null;
  const absentNow = now === undefined || now === null;
  if (absentOld || absentNow) {
    if (absentOld !== absentNow) {
      note(path, absentOld ? "add" : "delete");
    }
    return;
  }
  if (isUnknown(now)) {
    note(path, "update");
    return;
  }
  if (Array.isArray(old) && Array.isArray(now)) {
    for (let i = 0; i < Math.max(old.length, now.length); i++) {
      compare(`${path}[${i}]`, old[i], now[i], note, same);
    }
    return;
  }
  if (isMapping(old) && isMapping(now)) {
    for (const key of keysOf(old, now)) {
      compare(propertyPath(path, key), old[key], now[key], note, same);
    }
    return;
  }
  if (old !== now) {
    note(path, "update");
  }
}

function keysOf(left: object, right: object): Set<string> {
  return new Set([...Object.keys(left), ...Object.keys(right)]);
}

/** The keys of a path: `a`, `b.c` and `0` of `a["b.c"][0]`. */
export function keysOfPath(path: string): string[] {
  return [...path.matchAll(/\[("(?:[^"\\]|\\.)*")\]|[^.[\]]+/g)].map(([plain, quoted]) =>
    quoted === undefined ? plain : (JSON.parse(quoted) as string),
  );
}

/** The top-level property of a path: `a` of `a.b[0]`, `a.b` of `["a.b"].c`. */
export const topLevel = (path: string): string => keysOfPath(path)[0] ?? path;
