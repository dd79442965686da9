/** Changes of an inventory's text. `withValues` verifies them. */
import {
  Document,
  isMap,
  isScalar,
  type Node,
  type Pair,
  parseDocument,
  type Scalar,
  visit,
  type YAMLMap,
} from "yaml";
import type { Path } from "./fault";
import { isMapping } from "./is-mapping";
import { onOneLine } from "./one-line";
import { valueAt } from "./source";

type Entry = Pair<Scalar, Node | null>;

const entryIn = (map: YAMLMap, name: unknown) =>
  (map.items as Entry[]).find(({ key }) => (key.source ?? key.value) === name);

/**
 * The innermost mapping on a path that is written out, the path of its key, and that key's entry if
 * it has one.
 */
function locate(text: string, path: Path) {
  const root = parseDocument(text).contents as YAMLMap;
  let [map, depth] = [root, 1];
  for (; depth < path.length; depth += 1) {
    const inner = entryIn(map, path[depth - 1])?.value;
    if (!isMap(inner) || inner.items.length === 0) break;
    map = inner;
  }
  return { root, map, at: path.slice(0, depth), entry: entryIn(map, path[depth - 1]) };
}

/** Where a path is written, or would be. */
export function offsetOf(text: string, path: Path): number {
  const { map, entry } = locate(text, path);
  return entry?.key.range![0] ?? map.range![1];
}

/**
 * The text with one value of `data` written into it. What an alias or a merge key provides on the
 * way is written out.
 */
export function splice(text: string, path: Path, data: unknown): string {
  const { root, map, at, entry } = locate(text, path);
  const value = valueAt(data, at);
  const column = columnOf(text, map);
  const section = (root.items as Entry[]).find(
    (entry) => isMap(entry.value) && !entry.value.flow,
  )?.value;
  const step = section ? columnOf(text, section as YAMLMap) : 2;
  const isBlock = !map.flow && !fitsOnOneLine(value);
  if (entry !== undefined) {
    if (!isBlock) return withInline(text, entry, value);
    const colon = text.indexOf(":", entry.key.range![1]) + 1;
    const rest = text.slice(0, colon) + text.slice(Math.max(colon, endOf(text, entry)));
    return withLines(rest, lineEnd(rest, colon), blockOf(value, step), column + step);
  }
  const added = { [at.at(-1)!]: value };
  const line = `${inline(at.at(-1))}: ${inline(value)}`;
  // The new field of a host goes below its addresses.
  const addresses =
    at[0] === "hosts" ? (entryIn(map, "mesh") ?? entryIn(map, "address")) : undefined;
  const end = endOf(text, addresses ?? (map.items.at(-1) as Entry));
  if (map.flow) return `${text.slice(0, end)}, ${line}${text.slice(end)}`;
  const lines = isBlock ? blockOf(added, step) : `${line}\n`;
  if (map === root) return withLines(text, text.length, `\n${lines}`, 0);
  // Comments that are indented as far belong to this mapping.
  const comments = new RegExp(`^(?:\\s*?(?<![^\\n]) {${column},}#.*\\r?\\n)*`);
  const below = lineEnd(text, end);
  return withLines(
    text,
    below + (addresses ? 0 : comments.exec(text.slice(below))![0].length),
    lines,
    column,
  );
}

function withInline(text: string, entry: Entry, value: unknown): string {
  const { key, value: node } = entry;
  const [start, end] = [node?.range![0] ?? 0, endOf(text, entry)];
  const old = isScalar(node) && node.type !== "PLAIN" ? String(node.value) : "";
  // The last occurrence, since the header of a block scalar may have a comment.
  const inQuotes = old === "" ? -1 : text.slice(start, end).lastIndexOf(old);
  if (typeof value === "string" && /^[^'"\\\n]*$/.test(value) && inQuotes >= 0)
    return text.slice(0, start + inQuotes) + value + text.slice(start + inQuotes + old.length);
  const written = inline(value);
  if (node?.anchor !== undefined) return text.slice(0, start) + written + text.slice(end);
  const colon = text.indexOf(":", key.range![1]) + 1;
  const gap = start < end && /^ +$/.test(text.slice(colon, start)) ? text.slice(colon, start) : " ";
  return text.slice(0, colon) + gap + written + text.slice(Math.max(colon, end));
}

/** As between brackets, where more characters need quotes than elsewhere. */
const inline = (value: unknown) =>
  onOneLine([value])
    .slice(2, -2)
    .replace(/^\[ (.*) \]$/, "[$1]");

function columnOf(text: string, map: YAMLMap): number {
  const [start] = (map.items[0] as Entry).key.range!;
  return start - text.lastIndexOf("\n", start) - 1;
}

const endOf = (text: string, { key, value }: Entry) =>
  text.slice(0, (value ?? key).range![1]).trimEnd().length;

const lineEnd = (text: string, offset: number) => text.indexOf("\n", offset) + 1 || text.length;

function withLines(text: string, at: number, lines: string, column: number): string {
  const added = (text[at - 1] === "\n" ? "" : "\n") + lines.replace(/^(?=.)/gm, " ".repeat(column));
  return (
    text.slice(0, at) +
    added.replaceAll("\n", text.includes("\r\n") ? "\r\n" : "\n") +
    text.slice(at)
  );
}

/** Short lists and mappings use flow style, as in the manual. A container never does. */
function fitsOnOneLine(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return true;
  const isFlat = Object.values(value).every((inner: unknown) =>
    typeof inner === "object"
      ? Object.keys(inner ?? {}).length === 0
      : !String(inner).includes("\n"),
  );
  const isContainer = isMapping(value) && ("image" in value || "build" in value);
  return isFlat && !isContainer && onOneLine(value).length < 70;
}

function blockOf(value: unknown, indent: number): string {
  const document = new Document(value, { aliasDuplicateObjects: false, compat: "yaml-1.1" });
  visit(document, { Collection: (_, node) => void (node.flow = fitsOnOneLine(node.toJSON())) });
  return document.toString({ indent, lineWidth: 0 });
}
