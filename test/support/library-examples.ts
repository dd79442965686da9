import { readFileSync } from "node:fs";
import { join } from "node:path";

const page = readFileSync(join(__dirname, "../../docs/library.md"), "utf8");

/** The first code block below a heading of docs/library.md. */
export function exampleOf(heading: string): string {
  const [, code] = /```\w+\n(.*?)```/s.exec(page.split(`\n## ${heading}\n`)[1] ?? "") ?? [];
  if (code === undefined) throw new Error(`docs/library.md has no example "${heading}"`);
  return code;
}
