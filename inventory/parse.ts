import { isScalar, LineCounter, type Node, parseDocument } from "yaml";
import type { Fault } from "./fault";
import { InventoryError } from "./inventory-error";
import { codeOf } from "./one-line";
import { type Position, positionKey, type Source, type SourceText } from "./source";
import { syntaxFaults } from "./syntax-faults";
import { noDirectives } from "./syntax-messages";
import { Walk } from "./walk";

export interface Parsed {
  readonly source: Source;
  readonly faults: readonly Fault[];
}

/** Maximum length of a file in characters. Hundreds of hosts need a tenth of it, and a larger file is not an inventory. */
const maxLength = 2 ** 20;

/**
 * Parses YAML 1.2 into plain data with positions. Aliases and merge keys are expanded, and tags are refused.
 *
 * @param least the minimum content of such a file, suggested if it is empty
 */
export function parseYaml({ file, text: written }: SourceText, least: string): Parsed {
  const text = written.replace(/^\ufeff/, "");
  const start = { file, line: 1, column: 1 };
  const positions = new Map<string, Position>([[positionKey([]), start]]);
  const refused = (...faults: Fault[]): Parsed => ({
    source: { value: undefined, positions },
    faults,
  });
  const noText = textFault(file, text);
  if (noText !== undefined) return refused(noText);

  const lines = new LineCounter();
  // `Walk` looks for duplicate keys, because it knows their path.
  const document = parseDocument(text, {
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
    merge: false,
    version: "1.2",
  });
  const at = (offset: number): Position => {
    const { line, col } = lines.linePos(offset);
    return { file, line: Math.max(line, 1), column: Math.max(col, 1) };
  };

  const syntax = syntaxFaults(document, text);
  if (syntax.length > 0) {
    return refused(
      ...syntax.map(({ offset, wholeLine, reason }) => ({
        ...at(offset),
        ...(wholeLine ? { column: 1 } : {}),
        path: "",
        reason,
      })),
    );
  }
  const directive = /^%YAML.*$/m.exec(text);
  if (document.directives.yaml.explicit && document.directives.yaml.version !== "1.2") {
    return refused({ ...at(directive?.index ?? 0), path: "", reason: noDirectives });
  }
  if (document.contents === null || (isScalar(document.contents) && isNothing(document.contents))) {
    const reason = `the file is empty; write at least ${least}`;
    return refused({ ...start, path: "", reason });
  }
  const walk = new Walk(document, at, positions);
  const value = walk.node(document.contents as Node, []);
  return { source: { value, positions }, faults: walk.faults };
}

/** An inventory as plain data that is not validated; undefined if the text is empty. @throws InventoryError if it cannot be parsed */
export function inventoryData(text: string, file = "inventory"): unknown {
  if (/^(\s|#.*(\n|$))*$/.test(text)) return undefined;
  const { source, faults } = parseYaml({ file, text }, "one key");
  if (faults.length > 0) throw new InventoryError(faults);
  return source.value;
}

/** Faults that show that a file is not text. Parsing it would give as many faults as bytes, and none of them would help. */
function textFault(file: string, text: string): Fault | undefined {
  if (text.length > maxLength) {
    const reason = `has ${text.length} characters, but the limit is ${maxLength}; name another file, or shorten this one`;
    return { file, line: 1, column: 1, path: "", reason };
  }
  const found = noCharacter.exec(text);
  if (found === null) return undefined;
  const before = text.slice(0, found.index).split("\n");
  const reason = /^\ufffd{2}[^\0]?\0/.test(text)
    ? "the file is saved as UTF-16; save it as UTF-8"
    : found[0] === "\r"
      ? "this line ends with a bare CR, which is not supported; save the file with LF line endings"
      : `${codeOf(found[0])} is not allowed here; remove it, or save the file as plain text in UTF-8`;
  return { file, line: before.length, column: before.at(-1)!.length + 1, path: "", reason };
}

/**
 * Control characters except tab and line endings, the replacement character for invalid UTF-8, and a byte order mark inside
 * the text.
 */
const noCharacter = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f\ufffd\ufeff]|\r(?!\n)/;

/** An empty scalar, or null in any spelling. */
function isNothing({ value }: { readonly value: unknown }): boolean {
  return value === null || value === "";
}
