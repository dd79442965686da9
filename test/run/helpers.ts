import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * A test file and the modules in test/ that it imports, directly or not. All paths are relative to
 * the checkout.
 */
export function withHelpers(file: string, checkout = "."): string[] {
  const reached = new Set([file]);
  for (const path of reached) {
    const text = readFileSync(join(checkout, path), "utf8");
    for (const [, name = ""] of text.matchAll(/^import (?!type )[^;]* from "([.#][^"]*)"/gm)) {
      const imported = `${name.startsWith("#") ? name.slice(1) : join(dirname(path), name)}.ts`;
      if (imported.startsWith("test/") && existsSync(join(checkout, imported)))
        reached.add(imported);
    }
  }
  return [...reached];
}
