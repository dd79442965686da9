import { z } from "zod";
import type { Finding, Path } from "./fault";
import { isMapping } from "./is-mapping";
import { onOneLine } from "./one-line";
import { schemaAt } from "./schema-at";

/**
 * Finds lists without their brackets, and mappings inside a list. The intent is clear in both cases.
 * @returns also the corrected data, so that any other fault in it is reported in the same run
 */
export function withListsCorrected(written: unknown): { value: unknown; findings: Finding[] } {
  const findings: Finding[] = [];
  const corrected = (value: unknown, path: Path): unknown => {
    const schema = schemaAt(path);
    if (schema instanceof z.ZodArray && typeof value === "string") {
      const isCommand = ["command", "entrypoint"].includes(String(path.at(-1)));
      // Only a shell knows how to split such a command into arguments.
      if (isCommand && /["'\\]/.test(value)) return value;
      const list = isCommand ? value.trim().split(/\s+/) : value.split(/\s*,\s*/);
      if (!schema.safeParse(list).success) return value;
      findings.push({ path, reason: `must be a list; write [${list.map(inList).join(", ")}]` });
      return list;
    }
    const isListed = Array.isArray(value) && isMapping(value[0]) && !schemaAt([...path, 0]);
    if (schema instanceof z.ZodObject && isListed && path.length > 0) {
      const reason = "must be a mapping, not a list; write each field once, without [ ] or hyphens";
      findings.push({ path, reason });
      return corrected(Object.assign({}, ...value.filter(isMapping).reverse()), path);
    }
    if (schema === undefined || !isMapping(value)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, corrected(inner, [...path, key])]),
    );
  };
  return { value: corrected(written, []), findings };
}

/** Between brackets, more characters need quotes than elsewhere. */
function inList(entry: string): string {
  return onOneLine([entry]).slice(1, -1).trim();
}
