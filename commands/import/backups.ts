import { isDeepStrictEqual } from "node:util";
import { isMap, parse, parseDocument, type YAMLMap } from "yaml";

/**
 * An inventory's text with a release added to `backups.releases`. Only text is inserted, so the user's formatting stays.
 * @returns undefined if the text has no `backups`, or has them in a form that cannot be edited safely
 */
export function withReleaseBackup(text: string, release: string): string | undefined {
  const document = parseDocument(text);
  const [backups, releases] = [
    document.get("backups", true),
    document.getIn(["backups", "releases"], true),
  ];
  if (!isMap(backups)) return undefined;
  const key = typeof parse(release) === "string" ? release : JSON.stringify(release);
  const edited = isMap(releases)
    ? withEntry(text, releases, `${key}: {}`)
    : withEntry(text, backups, `releases: { ${key}: {} }`);
  document.setIn(["backups", "releases", release], {});
  const after = parseDocument(edited);
  return after.errors.length === 0 && isDeepStrictEqual(after.toJS(), document.toJS())
    ? edited
    : undefined;
}

function withEntry(text: string, map: YAMLMap, entry: string): string {
  const [start, end] = map.range!;
  if (map.flow) {
    const head = text.slice(0, end - 1).trimEnd();
    const rest = map.items.length === 0 ? ` ${text.slice(end - 1)}` : text.slice(head.length);
    return `${head}${/[{,]$/.test(head) ? "" : ","} ${entry}${rest}`;
  }
  const indent = " ".repeat(start - text.lastIndexOf("\n", start) - 1);
  const newline = text.includes("\r\n") ? "\r\n" : "\n";
  const head = text.slice(0, end);
  return `${head}${head.endsWith("\n") ? "" : newline}${indent}${entry}${newline}${text.slice(end)}`;
}
