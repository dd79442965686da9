import { readFileSync } from "node:fs";
import { join } from "node:path";

/** The first code block below a heading of a guide. */
export function exampleOf(heading: string, page = "typescript"): string {
  const text = readFileSync(join(__dirname, `../../docs/guides/${page}.md`), "utf8");
  const [, code] = /```\w+\n(.*?)```/s.exec(text.split(`\n## ${heading}\n`)[1] ?? "") ?? [];
  if (code === undefined) throw new Error(`docs/guides/${page}.md has no example "${heading}"`);
  return code;
}
