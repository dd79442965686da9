import { join } from "node:path";
import { packageRoot } from "#inventory/project";
import { quote } from "#provider/shell-file";
import { sha256 } from "#provider/text";
import type { ChartEdits } from "./post-render";
import { putWorkFile } from "./work-folder";

/**
 * Writes a script for Helm's plugin, which passes no arguments to a post-renderer.
 * @returns its path, which is an input of the release, and so depends on nothing but the edits
 */
export function writePostRenderer(project: string, edits: ChartEdits): string {
  const json = JSON.stringify(edits);
  const main = join(packageRoot(), "dist/components/releases/charts/post-render-main.js");
  const script = `#!/bin/sh\nexec ${[process.execPath, main, json].map(quote).join(" ")}\n`;
  return putWorkFile(project, `post-render/${sha256(json).slice(0, 12)}`, script, 0o755);
}
