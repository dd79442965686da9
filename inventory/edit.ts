import { readFileSync, realpathSync, renameSync, statSync, writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import {
  isMap,
  isScalar,
  isSeq,
  type Pair,
  parse,
  parseDocument,
  type Scalar,
  type YAMLMap,
  type YAMLSeq,
} from "yaml";
import { type Path, pathText } from "./fault";

/** An inventory's text with one host's key written into it. */
export function withHostKey(text: string, host: string, hostKey: string): string {
  return withHostField(text, host, "hostKey", hostKey);
}

/**
 * An inventory's text with one field of a host written into it. Only that line changes: comments, order, quotes and spaces
 * stay. Serialising the parsed document again would lose the user's formatting.
 * @param written the value, as YAML on one line
 * @throws Error when the host is written in a way that cannot be edited safely
 */
export function withHostField(text: string, host: string, field: string, written: string): string {
  const node = parseDocument(text).getIn(["hosts", host], true);
  const edited = isMap(node) ? splice(text, node, field, written) : undefined;
  if (
    edited === undefined ||
    !isDeepStrictEqual(dataOf(edited), expected(text, host, field, written))
  ) {
    throw new Error(
      `hosts.${host} cannot be edited safely; write there by hand: ${field}: ${written}`,
    );
  }
  return edited;
}

type Entry = Pair<Scalar, Scalar | YAMLSeq | null>;

function splice(text: string, host: YAMLMap, field: string, written: string): string | undefined {
  const line = `${field}: ${written}`;
  const entries = host.items as Entry[];
  const old = entries.find(({ key }) => key.value === field);
  if (old !== undefined) {
    const [start, end] = old.value?.range ?? [];
    const empty = !(isScalar(old.value) || isSeq(old.value)) || start === end;
    const from = empty ? text.indexOf(":", old.key.range?.[1]) + 1 : start!;
    return text.slice(0, from) + (empty ? " " : "") + written + text.slice(empty ? from : end);
  }
  // A new line goes after the host's addresses.
  const before =
    entries.find(({ key }) => key.value === "mesh") ??
    entries.find(({ key }) => key.value === "address");
  const [keyStart, valueEnd] = [before?.key.range?.[0], before?.value?.range?.[1]];
  if (keyStart === undefined || valueEnd === undefined) return undefined;
  if (host.flow === true) return `${text.slice(0, valueEnd)}, ${line}${text.slice(valueEnd)}`;
  const indent = text.slice(text.lastIndexOf("\n", keyStart - 1) + 1, keyStart);
  const newline = text.indexOf("\n", valueEnd);
  if (newline === -1) return `${text}\n${indent}${line}\n`;
  const ending = text[newline - 1] === "\r" ? "\r\n" : "\n";
  return `${text.slice(0, newline + 1)}${indent}${line}${ending}${text.slice(newline + 1)}`;
}

function dataOf(text: string): unknown {
  try {
    return parse(text);
  } catch {
    return undefined;
  }
}

function expected(text: string, host: string, field: string, written: string): unknown {
  const data = parse(text) as { hosts: Record<string, Record<string, unknown>> };
  data.hosts[host] = { ...data.hosts[host], [field]: parse(written) as unknown };
  return data;
}

/**
 * An inventory's text with another string in place of the one at a path. Its quotes and everything around it stay.
 * @throws Error when the value is written in a way that cannot be edited safely
 */
export function withString(text: string, path: Path, value: string): string {
  const document = parseDocument(text);
  const node = document.getIn(path, true);
  if (isScalar(node) && typeof node.value === "string" && node.range) {
    const [start, end] = node.range;
    // The last occurrence, since the header of a block scalar may have a comment.
    const at = start + text.slice(start, end).lastIndexOf(node.value);
    const edited = text.slice(0, at) + value + text.slice(at + node.value.length);
    node.value = value;
    if (isDeepStrictEqual(dataOf(edited), document.toJS())) return edited;
  }
  throw new Error(`${pathText(path)} cannot be edited safely; write there by hand: ${value}`);
}

/** Replaces the file atomically: a truncated inventory could be a valid one with fewer hosts. */
export function rewrite(path: string, change: (text: string) => string): void {
  const real = realpathSync(path);
  const next = `${real}.${process.pid}.new`;
  writeFileSync(next, change(readFileSync(real, "utf8")), { mode: statSync(real).mode });
  renameSync(next, real);
}
