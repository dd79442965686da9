import { readFileSync } from "node:fs";
import { resolve } from "node:path";

/**
 * The text of a file under test/golden. The outside sources of goldens are named in SOURCES.md in
 * their folder.
 */
export function golden(path: string): string {
  return readFileSync(resolve(__dirname, "../golden", path), "utf8");
}
