import { isDeepStrictEqual } from "node:util";
import { Document, isMap, isScalar, type Node, type Pair, parse, parseDocument, visit } from "yaml";
import { onOneLine } from "../../inventory/one-line";
import { isMapping } from "../../inventory/source";
import { UsageError } from "../command-line";
import type { ImportPlan } from "./plan";

/** The release as plain data, without empty fields. */
export function renderRelease({ release, pages, reach, secrets, programs }: ImportPlan): object {
  const isAlone = isDeepStrictEqual(Object.keys(programs), [release]);
  const given = Object.fromEntries([...secrets.keys()].map((name) => [name, "given"]));
  return pruned({
    page: pages.length === 1 ? pages[0] : pages,
    ...reach,
    secrets: given,
    ...(isAlone ? programs[release] : { programs }),
  });
}

function pruned(fields: object): object {
  return Object.fromEntries(
    Object.entries(fields)
      .map(([name, it]: [string, unknown]) => [name, isMapping(it) ? pruned(it) : it] as const)
      .filter(([, it]) =>
        typeof it === "object" ? Object.keys(it!).length > 0 : it !== undefined,
      ),
  );
}

/**
 * The inventory's text with a release appended after the others. Lines are only added: serialising the parsed document would
 * lose the user's formatting.
 * @throws UsageError if it is written in a way that cannot be edited safely
 */
export function withRelease(text: string, name: string, release: object): string {
  const before = parse(text) as { releases?: object };
  const edited = spliced(text, { [name]: release });
  const after = parseDocument(edited);
  const meant = { ...before, releases: { ...before.releases, [name]: release } };
  if (after.errors.length === 0 && isDeepStrictEqual(after.toJS(), meant)) return edited;
  throw new UsageError(
    "the inventory cannot be edited safely; write `releases:` on a line of its own, with its entries below it and no braces around them",
  );
}

function spliced(text: string, entry: object): string {
  const { contents } = parseDocument(text);
  const sections = (isMap(contents) ? contents.items : []) as Pair<Node, Node>[];
  const section = (name: string) =>
    sections.find(({ key }) => isScalar(key) && key.value === name)?.value;
  const indentOf = (node: unknown) =>
    isMap(node) && !node.flow
      ? node.range![0] - text.lastIndexOf("\n", node.range![0]) - 1
      : undefined;
  const releases = section("releases");
  const indent = indentOf(releases) ?? indentOf(section("hosts")) ?? 2;
  const block = blockOf(entry, indent).replace(/^(?=.)/gm, " ".repeat(indent));
  const insert = (original: string, at: number, lines: string) => {
    const added = (original[at - 1] === "\n" ? "" : "\n") + lines;
    return (
      original.slice(0, at) +
      added.replaceAll("\n", text.includes("\r\n") ? "\r\n" : "\n") +
      original.slice(at)
    );
  };
  if (!releases) return insert(text, text.length, `\nreleases:\n${block}`);
  const [start, end] = releases.range!;
  const isEmpty = isMap(releases) && releases.items.length === 0;
  const head = isEmpty ? text.slice(0, start).trimEnd() : text.slice(0, start);
  const rest = text.slice(isEmpty ? end : start);
  // Up to its last indented line: an unindented comment after that belongs to the next section.
  const [body] = /^[^\n]*\n?(?:(?:(?:#[^\n]*|\r)?\n)* [^\n]*(?:\n|$))*/.exec(rest)!;
  return insert(head + rest, head.length + body.length, block);
}

/** Short lists and mappings use flow style, as in the manual. */
function blockOf(entry: object, indent: number): string {
  const document = new Document(entry, { aliasDuplicateObjects: false, compat: "yaml-1.1" });
  visit(document, {
    Collection(_, node, path) {
      const data = node.toJSON() as object;
      const isFlat = Object.values(data).every(
        (it) => typeof it !== "object" && !String(it).includes("\n"),
      );
      node.flow =
        path.length > 3 &&
        isFlat &&
        !("image" in data || "build" in data) &&
        onOneLine(data).length < 70;
    },
  });
  return document.toString({ indent, lineWidth: 0 });
}
