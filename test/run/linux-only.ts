/** Which unit tests `npm test` skips on other systems than Linux. */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * The hosts' scripts are written for Linux and its tools, so a test that starts a process or reads /proc counts. One that
 * does so only through the code under test says "Needs Linux" in a comment.
 */
const sign = /"node:child_process"|"\/proc\/|Needs Linux/;

/** Whether a test file needs Linux, by itself or by the helpers in test/ that it imports. */
export function needsLinux(file: string): boolean {
  const reached = new Set([file]);
  for (const path of reached) {
    const text = readFileSync(path, "utf8");
    if (sign.test(text)) return true;
    for (const [, relative] of text.matchAll(/^import (?!type )[^;]* from "(\.[^"]*)"/gm)) {
      const imported = `${join(dirname(path), relative!)}.ts`;
      if (imported.startsWith("test/") && existsSync(imported)) reached.add(imported);
    }
  }
  return false;
}
