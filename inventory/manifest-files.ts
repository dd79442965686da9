import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

/**
 * The files in and below a folder of plain manifests, in name order. None for a chart, or for a
 * folder of charts.
 */
export function manifestFiles(path: string): string[] {
  if (
    !statSync(path, { throwIfNoEntry: false })?.isDirectory() ||
    existsSync(join(path, "Chart.yaml"))
  )
    return [];
  const files = readdirSync(path, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.(ya?ml|json)$/.test(file) && !/(^|\/)\./.test(file))
    .sort();
  return files.some((file) => file.endsWith("/Chart.yaml")) ? [] : files;
}
