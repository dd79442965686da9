import { isScalar, LineCounter, type Node, parseDocument } from "yaml";
import type { Fault } from "./fault";
import { InventoryError } from "./inventory-error";
import { type Position, positionKey, type Source, type SourceText } from "./source";
import { noDirectives, syntaxFaults } from "./syntax-faults";
import { Walk } from "./walk";
import { characterFault, expansionFault } from "./yaml-limits";

export interface Parsed {
  readonly source: Source;
  readonly faults: readonly Fault[];
}

/**
 * Parses YAML 1.2 into plain data with positions. Aliases and merge keys are expanded, and tags are
 * refused.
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

  const noText = characterFault(text);
  if (noText !== undefined)
    return refused({ ...at(noText.offset), path: "", reason: noText.reason });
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
  const excess = expansionFault(document);
  if (excess !== undefined)
    return refused({ ...at(excess.offset), path: "", reason: excess.reason });
  const walk = new Walk(document, at, positions);
  const value = walk.node(document.contents as Node, []);
  return { source: { value, positions }, faults: walk.faults };
}

/**
 * An inventory as plain data that is not validated; undefined if the text is empty.
 * @throws InventoryError if it cannot be parsed
 */
export function inventoryData(text: string, file = "inventory"): unknown {
  if (/^(\s|#.*(\n|$))*$/.test(text)) return undefined;
  const { source, faults } = parseYaml({ file, text }, "one key");
  if (faults.length > 0) throw new InventoryError(faults);
  return source.value;
}

/** An empty scalar, or null in any spelling. */
function isNothing({ value }: { readonly value: unknown }): boolean {
  return value === null || value === "";
}
