/**
 * What Croft refuses in every YAML file of the user's, although the parser accepts it. No message
 * quotes a value, which may be a secret.
 */
import { type Document, isAlias, isCollection, isNode, isPair, type Node } from "yaml";
import { codeOf } from "./one-line";
import { maxBytes, maxMebibytes } from "./text-file";

export interface LimitFault {
  /** Characters from the beginning of the text. */
  readonly offset: number;
  readonly reason: string;
}

/**
 * Maximum nesting of mappings and lists: far more than any chart needs, far less than would
 * overflow the stack.
 */
export const deepest = 64;

export const tooDeep = `is nested more than ${deepest} levels deep; flatten it`;

/**
 * Control characters except tab and line endings, a byte order mark inside the text, and a CR that
 * is no part of a CRLF.
 */
const noCharacter = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f]|(?<!^)\ufeff|\r(?!\n)/;

/** Parsing such a text would give as many faults as bytes, or take all of it for one comment. */
export function characterFault(text: string): LimitFault | undefined {
  const found = noCharacter.exec(text);
  if (found === null) return undefined;
  const reason =
    found[0] === "\r"
      ? "this line ends with a bare CR, which is not supported; save the file with LF line endings"
      : `${codeOf(found[0])} is not allowed here; remove it, or save the file as plain text in UTF-8`;
  return { offset: found.index, reason };
}

/** Of a node whose aliases are expanded. */
interface Extent {
  readonly depth: number;
  /** The characters that aliases add to it. */
  readonly repeated: number;
}

/**
 * Whether a document may be turned into data with all its aliases expanded. It visits each node
 * once.
 */
export function expansionFault(document: Document.Parsed): LimitFault | undefined {
  // An alias means the last anchor of its name before it. That has no extent yet if the alias is
  // inside it.
  const anchors = new Map<string, { node: Node; extent?: Extent }>();
  let fault: LimitFault | undefined;
  const refuse = (node: Node, reason: string): Extent => {
    fault ??= { offset: node.range?.[0] ?? 0, reason };
    return { depth: 0, repeated: 0 };
  };

  function measureAlias(alias: Node & { source: string }, level: number): Extent {
    const { node, extent } = anchors.get(alias.source) ?? {};
    if (node === undefined)
      return refuse(
        alias,
        "there is no anchor of this name above; write the value out, in quotes if it begins with *",
      );
    if (extent === undefined)
      return refuse(alias, "this alias is inside its own anchor; write the value out");
    if (level + extent.depth > deepest) return refuse(alias, tooDeep);
    return { depth: extent.depth, repeated: extent.repeated + node.range![1] - node.range![0] };
  }

  function measureItems(node: Node, level: number): Extent {
    if (!isCollection(node)) return { depth: 0, repeated: 0 };
    if (level >= deepest) return refuse(node, tooDeep);
    let [depth, repeated] = [0, 0];
    for (const child of node.items.flatMap((item) =>
      isPair(item) ? [item.key, item.value] : [item],
    )) {
      if (!isNode(child)) continue;
      const extent = measure(child, level + 1);
      depth = Math.max(depth, extent.depth);
      repeated += extent.repeated;
      if (repeated > maxBytes)
        return refuse(child, `aliases repeat more than ${maxMebibytes} MiB; use fewer of them`);
    }
    return { depth: depth + 1, repeated };
  }

  function measure(node: Node, level: number): Extent {
    if (isAlias(node)) return measureAlias(node, level);
    const anchor: { node: Node; extent?: Extent } = { node };
    if (node.anchor) anchors.set(node.anchor, anchor);
    anchor.extent = measureItems(node, level);
    return anchor.extent;
  }

  if (document.contents !== null) measure(document.contents, 0);
  return fault;
}

/** For `toJS` after that check. The library's own limit refuses a hundred plain aliases. */
export const allAliases = { maxAliasCount: -1 };
