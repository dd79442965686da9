import { type Document, visit, type YAMLError } from "yaml";
import { codeOf } from "./one-line";
import { noTags } from "./walk";
import { characterFault, expansionFault, type LimitFault, tooDeep } from "./yaml-limits";

export const noDirectives =
  "lines that begin with % are not supported; remove this one (the file is read as YAML 1.2)";

/** What is wrong and what to do, where the library's own message is unclear. */
const reasons: Partial<Record<YAMLError["code"], string>> = {
  TAB_AS_INDENT: "this line is indented with a tab; use spaces",
  MULTIPLE_DOCS: "a second document begins here; keep one per file, without ---",
  TAG_RESOLVE_FAILED: noTags,
  BAD_DIRECTIVE: noDirectives,
  RESOURCE_EXHAUSTION: tooDeep,
  MULTILINE_IMPLICIT_KEY:
    "this line is not `name: value`; write a colon and a plain space after a name, or # before a comment",
  BLOCK_AS_IMPLICIT_KEY:
    "a second `name: value` begins in this value; give it its own line, aligned with its neighbours, or put the value in quotes",
  BAD_SCALAR_START: "a plain value cannot begin with this character; put the value in quotes",
  BLOCK_IN_FLOW: "between brackets, only commas separate entries; add the one that is missing",
};

const isQuote = (message: string) => /^Missing closing .quote$/.test(message);

function describeSyntaxError({ code, message }: YAMLError): string {
  // As in a cron schedule.
  if (/^(Unexpected alias|Alias cannot be an empty)/.test(message))
    return "a plain value cannot begin with *; put the whole value in quotes";
  if (isQuote(message))
    return `this quote is never closed; close it with ${message.includes("'") ? "'" : '"'}`;
  const advice = "check the indentation, quotes and brackets of this line and those above it";
  return reasons[code] ?? `not valid YAML: ${message}; ${advice}`;
}

/** A YAML syntax error, with a message for the user. */
export interface SyntaxFault {
  /** Characters from the beginning of the text. */
  readonly offset: number;
  /** The column only shows how far the parser came, and is not reported. */
  readonly wholeLine: boolean;
  readonly reason: string;
}

/**
 * The first reason why a file in another tool's format cannot be turned into data.
 * @param documents all of the text's
 */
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
  const first = oddSpace(document, text);
  if (first !== undefined) return [first];
  return worthReporting([...document.errors, ...document.warnings]).map((error) => ({
    offset: openQuote(document, error) ?? error.pos[0],
    wholeLine: error.code === "RESOURCE_EXHAUSTION",
    reason: describeSyntaxError(error),
  }));
}

/**
 * The first no-break space, as text from a web page has it, at the start of a line or after a
 * colon. YAML reads it as a letter, so the line is indented differently than it looks, or has no
 * value at all.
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

/**
 * Where a quote was opened that is never closed. The library reports where its text ends, which may
 * be far below.
 */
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

/**
 * After a tab or a broken line the parser guesses, and most further errors only follow from that.
 */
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
