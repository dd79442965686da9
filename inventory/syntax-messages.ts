import type { YAMLError } from "yaml";
import { noTags } from "./walk";
import { tooDeep } from "./yaml-limits";

export const noDirectives =
  "lines that begin with % are not supported; remove this one (the file is read as YAML 1.2)";

export const noEntry =
  "this line is not `name: value`; write a colon and a plain space after a name, or # before a comment";

export function isQuote(message: string): boolean {
  return /^Missing closing .quote$/.test(message);
}

/** What is wrong and what to do. The library's own message is kept where it is clear, or the mistake is rare. */
export function describeSyntaxError({ code, message }: YAMLError): string {
  // As in a cron schedule.
  if (/^(Unexpected alias|Alias cannot be an empty)/.test(message))
    return "a plain value cannot begin with *; put the whole value in quotes";
  switch (code) {
    case "TAB_AS_INDENT":
      return "this line is indented with a tab; use spaces";
    case "MULTIPLE_DOCS":
      return "a second document begins here; keep one per file, without ---";
    case "TAG_RESOLVE_FAILED":
      return noTags;
    case "BAD_DIRECTIVE":
      return noDirectives;
    case "RESOURCE_EXHAUSTION":
      return tooDeep;
    case "MULTILINE_IMPLICIT_KEY":
      return noEntry;
    case "BLOCK_AS_IMPLICIT_KEY":
      return "a second `name: value` begins on this line; put it on its own line, or put the value in quotes";
    case "BLOCK_IN_FLOW":
      return "between brackets, only commas separate entries; add the one that is missing";
    default:
      return isQuote(message)
        ? `this quote is never closed; close it with ${message.includes("'") ? "'" : '"'}`
        : `not valid YAML: ${message}; ${advice[code] ?? "check the quotes, brackets and commas of this line"}`;
  }
}

const advice: Readonly<Record<string, string>> = {
  BAD_INDENT: "indent this line like its neighbours, and close every bracket above it",
  BAD_SCALAR_START: "remove it, or put the value in quotes",
};
