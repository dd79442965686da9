import { stringify } from "yaml";

/** A value as it could be written in an inventory, on one line. */
export function onOneLine(value: unknown): string {
  return stringify(value, { collectionStyle: "flow", lineWidth: 0 }).trim();
}

/** Maximum length of a value in a message. */
const longest = 80;

/**
 * A value in quotes, as messages show it: on one line, without control characters for a terminal,
 * and shortened.
 */
export function quoted(value: string): string {
  const short = value.length > longest ? `${value.slice(0, longest - 3)}...` : value;
  return printable(JSON.stringify(short));
}

/** A line in which all characters that a terminal could interpret are written out, as \u{1b}. */
export function printable(line: string): string {
  return line.replace(unprintable, (found) =>
    [...found].map((character) => `\\u{${character.codePointAt(0)!.toString(16)}}`).join(""),
  );
}

/** The code of a character that only looks like another: "U+0430". */
export function codeOf(sign: string): string {
  return `U+${sign.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0")}`;
}

/** Like `quoted`, but without quotes if the value needs none. */
export function shown(value: string): string {
  const plain = value !== "" && value.length <= longest && !/[\s"]/.test(value);
  return plain && value.search(unprintable) < 0 ? value : quoted(value);
}

/**
 * Control and formatting characters, line separators that JSON leaves as they are, and all spaces
 * except the plain one.
 */
const unprintable = /(?:[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]|(?! )\p{Zs})+/gu;
