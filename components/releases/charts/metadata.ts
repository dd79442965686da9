import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { list } from "tar";
import { parse } from "yaml";
import type { ChartMetadata } from "../upgrade/versions";

/**
 * A chart's name and version, as Helm will record them. The version of a published chart may be spelled differently there.
 * @param chart a chart directory or a .tgz, relative to the working directory
 * @returns empty strings for a chart that cannot be read, which Helm reports
 */
export function chartMetadata(chart: string): ChartMetadata {
  try {
    const text = statSync(chart).isDirectory()
      ? readFileSync(join(chart, "Chart.yaml"), "utf8")
      : chartFileIn(chart);
    const { name, version } = parse(text) as Record<string, unknown>;
    return { name: String(name), version: String(version) };
  } catch {
    return { name: "", version: "" };
  }
}

function chartFileIn(file: string): string {
  const chunks: Buffer[] = [];
  list({
    file,
    sync: true,
    // Subcharts have such a file too, further down.
    filter: (path) => /^[^/]+\/Chart\.yaml$/.test(path),
    onReadEntry: (entry) => entry.on("data", (chunk) => chunks.push(chunk)),
  });
  return Buffer.concat(chunks).toString();
}
