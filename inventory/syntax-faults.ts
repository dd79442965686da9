import { type Document, visit, type YAMLError } from "yaml";
import { codeOf } from "./one-line";
import { isQuote, noEntry, describeSyntaxError } from "./syntax-messages";
import { characterFault, expansionFault, type LimitFault } from "./yaml-limits";

/** A YAML syntax error, with a message for the user. */
export interface SyntaxFault {
  /** Characters from the beginning of the text. */
  readonly offset: number;
  /** The column only shows how far the parser came, and is not reported. */
  readonly wholeLine: boolean;
  readonly reason: string;
}

/** The first reason why a file in another tool's format cannot be turned into data. @param documents all of the text's */
export function firstYamlFault(
  documents: readonly Document.Parsed[],
  text: string,
): LimitFault | undefined {
  const faultOf = (document: Document.Parsed) =>
    document.errors.length > 0 ? syntaxFaults(document, text)[0] : expansionFault(document);
  return characterFault(text) ?? documents.map(faultOf).find((fault) => fault !== undefined);
}

/** The syntax errors of a text, without those that only follow from another. */
export function syntaxFaults(document: Document.Parsed, text: string): SyntaxFault[] {
  const first = oddSpace(document, text) ?? indentedStart(document, text) ?? title(document, text);
  if (first !== undefined) return [first];
  return worthReporting([...document.errors, ...document.warnings]).map((error) => ({
    offset: openQuote(document, error) ?? error.pos[0],
    wholeLine: error.code === "RESOURCE_EXHAUSTION",
    reason: continuesOnNextLine(text, error) ? overIndented : describeSyntaxError(error),
  }));
}

/**
 * The first no-break space, as text from a web page has it, at the start of a line or after a colon. YAML reads it as a
 * letter, so the line is indented differently than it looks, or has no value at all.
 */
function oddSpace(document: Document.Parsed, text: string): SyntaxFault | undefined {
  let offset = -1;
  visit(document, {
    Scalar: (_, { type, range }) => {
      if (type !== "PLAIN" || !range) return undefined;
      const found = text.slice(range[0], range[1]).search(/(?<=^|\n[ \t]*|:)(?! )\p{Zs}/u);
      if (found < 0) return undefined;
      offset = range[0] + found;
      return visit.BREAK;
    },
  });
  if (offset < 0) return undefined;
  const sign = codeOf(text.charAt(offset));
  const reason = `${sign} here looks like a space but is not one; write a plain space`;
  return { offset, wholeLine: false, reason };
}

/** The first name of a file sets the indentation of all others. If it is indented by mistake, the library blames the others. */
function indentedStart(document: Document.Parsed, text: string): SyntaxFault | undefined {
  const [before = "", start = ""] = /^(?:[ \t]*(?:#.*)?\r?\n)*( +)(?=[^ #-])/.exec(text) ?? [];
  const [error] = document.errors;
  if (start === "" || error?.message !== "Unexpected scalar at node end") return undefined;
  if (text.charAt(error.pos[0] - 1) !== "\n") return undefined;
  const reason = "this line is indented, but the keys after it are not; remove its leading spaces";
  return { offset: before.length - start.length, wholeLine: true, reason };
}

/** A title above the first key is read as the whole document, and the library blames what follows it. */
function title({ errors }: Document.Parsed, text: string): SyntaxFault | undefined {
  const [all = "", line] = /^(?:(?:---|[ \t]*(?:#.*)?)\r?\n)*([\p{L}\d=].*)/u.exec(text) ?? [];
  if (errors.length === 0 || line === undefined || /:(\s|$)/.test(line)) return undefined;
  return { offset: all.length - line.length, wholeLine: true, reason: noEntry };
}

/** Where a quote was opened that is never closed. The library reports where its text ends, which may be far below. */
function openQuote(document: Document.Parsed, error: YAMLError): number | undefined {
  if (error.code !== "MISSING_CHAR" || !isQuote(error.message)) return undefined;
  let opened: number | undefined;
  visit(document, {
    Scalar: (_, { type, range }) => {
      if (type?.startsWith("QUOTE") && range?.[1] === error.pos[0]) opened = range[0];
    },
  });
  return opened;
}

/** Whether a value that contains a colon continues on the next line, which was meant to be a line of its own. */
function continuesOnNextLine(text: string, { code, pos: [start] }: YAMLError): boolean {
  if (code !== "BLOCK_AS_IMPLICIT_KEY") return false;
  const [line = ""] = text.slice(start).split("\n", 1);
  return !/:(\s|$)/.test(line);
}

const overIndented = "the next line is read as part of this value; align it with this value's key";

/** After a tab or a broken line the parser guesses, and most further errors only follow from that. */
function worthReporting(errors: readonly YAMLError[]): YAMLError[] {
  const tabs = errors.filter(({ code }) => code === "TAB_AS_INDENT");
  const plain = errors.filter(({ code }) => code === "TAG_RESOLVE_FAILED");
  if (tabs.length > 0) return tabs;
  if (plain.length === errors.length) return plain;
  // Of two errors at one place, keep the one that takes the surrounding brackets into account.
  const inBrackets = errors.find(
    ({ code, pos }) => code === "BLOCK_IN_FLOW" && pos[0] === errors[0]?.pos[0],
  );
  return inBrackets ? [inBrackets] : errors.slice(0, 1);
}
