import { unescape } from "node:querystring";
import { rows, words } from "#provider/text";

/** The lines of a note on the sizes of a backup, as sizes.sh writes them. */
export function parseSizeNote(note: string | undefined) {
  return rows(note)
    .map(words)
    .map(([part = "", bytes, expected]) => ({
      // A path is URL-encoded.
      part: unescape(part),
      bytes: Number(bytes),
      expected: Number(expected),
    }));
}
