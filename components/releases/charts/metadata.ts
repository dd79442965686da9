import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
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
      : chartFileIn(gunzipSync(readFileSync(chart)));
    const { name, version } = parse(text) as Record<string, unknown>;
    return { name: String(name), version: String(version) };
  } catch {
    return { name: "", version: "" };
  }
}

const block = 512;

/** Each file of a tar archive has a block with its name and its size in octal, and then its content in whole blocks. */
function chartFileIn(tar: Buffer): string {
  for (let at = 0; at < tar.length;) {
    const field = (from: number, to: number) =>
      tar.toString("utf8", at + from, at + to).split("\0")[0]!;
    const size = parseInt(field(124, 136), 8) || 0;
    if (field(345, 500) === "" && /^[^/]+\/Chart\.yaml$/.test(field(0, 100)))
      return tar.toString("utf8", at + block, at + block + size);
    at += block * (1 + Math.ceil(size / block));
  }
  return "";
}
