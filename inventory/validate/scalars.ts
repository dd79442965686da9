import { parse } from "yaml";
import type { Draft } from "../draft";
import type { Finding, Path } from "../fault";

/** An unquoted value that YAML reads differently from what a person expects. */
export interface Written {
  readonly path: Path;
  readonly text: string;
}

/**
 * Numbers must be written as YAML reads them, so that an image's tag 1.10 does not become 1.1.
 * A chart's booleans must be true or false.
 */
export function scalarFindings({ isRefused }: Draft, written: readonly Written[]): Finding[] {
  return written.flatMap(({ path, text }): Finding[] => {
    if (path.some((_, index) => isRefused(path.slice(0, index + 1)))) return [];
    const value: unknown = parse(text);
    const free = path[0] === "releases" && path[2] === "values";
    const becomesText = !free && ["environment", "args", "options"].includes(String(path.at(-2)));
    const inQuotes = { path, reason: `${text} is read as ${String(value)}; put it in quotes` };
    // Where a number or a boolean is expected, whoever writes 0o644 or True means it.
    if (typeof value === "boolean" || /^0[ox]/.test(text))
      return becomesText ? [{ ...inQuotes, warning: true }] : [];
    if (typeof value === "number") {
      const octal = /^0[0-7]+$/.test(text) ? `, 0o${text.slice(1)} if it is octal` : "";
      if (becomesText) return [inQuotes];
      const instead = free ? `${octal}, or "${text}" in quotes` : "";
      const reason = `${text} is read as ${value}; write ${value}${instead}`;
      return [{ path, reason }];
    }
    if (!free) return [];
    const switched = /^(yes|on)$/i.test(text);
    const reason = `\`${text}\` is a string here, which charts treat as true; write ${switched}, or "${text}" in quotes`;
    return [{ path, reason }];
  });
}
