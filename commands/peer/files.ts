import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { UsageError } from "../command-line";
import type { Files } from "./plan";

/**
 * Replaces these files, for their owner alone, and leaves the folder's others.
 * @returns their paths @throws UsageError
 */
export function writeFiles(folder: string, files: Files): string[] {
  return Object.entries(files).map(([name, text]) => {
    const path = join(folder, name);
    try {
      mkdirSync(dirname(path), { recursive: true });
      // An existing file would keep its mode.
      rmSync(path, { force: true });
      // tinc runs its hooks.
      writeFileSync(path, text, { mode: /-(up|down)$/.test(name) ? 0o700 : 0o600, flag: "wx" });
    } catch (error) {
      throw new UsageError(
        `${path} cannot be written (${(error as NodeJS.ErrnoException).code}); name a folder of your own, and copy its files as root`,
      );
    }
    return path;
  });
}
