/** Reads the charts of a site for the Pulumi program, before it creates any component. */
import { readFileSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { list } from "tar";
import { parse } from "yaml";
import { chartRow, sha256Of } from "#artifacts/charts";
import { rowKey } from "#artifacts/lock";
import type { ArtifactSources } from "#artifacts/resolve";
import { packageRoot } from "#inventory/project";
import type { Site } from "#inventory/site";
import { command } from "#inventory/suggest";
import { quote } from "#provider/shell-file";
import { sha256 } from "#provider/text";
import type { ComponentFault } from "../../common/refuse";
import type { Release } from "../schema";
import type { ChartMetadata } from "../upgrade/versions";
import { digestWithoutJobs } from "../../migrations/digests";
import { chartDigest } from "./digest";
import { planEdits } from "./plan";
import { type ChartEdits, hasEdits } from "./post-render";
import { putWorkFile } from "./work-folder";

export interface ChartFile {
  readonly metadata: ChartMetadata;
  /** Hex SHA-256 of its files. */
  readonly digest: string;
  /**
   * Path of the script that applies Croft's edits to its output. @default absent: there are none
   */
  readonly postRenderer?: string;
}

export interface ChartFiles {
  /** charts/programs */
  readonly own: ChartFile & {
    /** Relative, since it is an input: the project's folder may move without a difference. */
    readonly path: string;
    /** Without the template of CronJobs, which must not change a release that has none. */
    readonly digestWithoutJobs: string;
  };
  /** Those of the releases from charts, by release. */
  readonly ofReleases: Readonly<Record<string, ChartFile>>;
}

/** It also writes the post-renderers into the project's work folder. */
export function readChartFiles(site: Site, sources: ArtifactSources, project: string): ChartFiles {
  const read = (chart: string) => ({ metadata: chartMetadata(chart), digest: chartDigest(chart) });
  const postRendererOf = (release: Release) => {
    // With `prerender: false` too, or its Ingresses would be open.
    const edits = planEdits(site, sources, release);
    return hasEdits(edits) ? { postRenderer: writePostRenderer(project, edits) } : {};
  };
  const path = relative("", join(packageRoot(), "charts", "programs"));
  const ofReleases: Record<string, ChartFile> = {};
  for (const release of site.releases)
    if (release.chart !== undefined)
      ofReleases[release.name] = { ...read(release.chart), ...postRendererOf(release) };
  return {
    own: { ...read(path), path, digestWithoutJobs: digestWithoutJobs(path) },
    ofReleases,
  };
}

/** Published charts whose file in the project is not the locked one. */
export function alteredChartFaults(
  { releases }: Site,
  { lock }: ArtifactSources,
): ComponentFault[] {
  return releases.flatMap(({ name, chart, published }) => {
    if (chart === undefined || published === undefined) return [];
    const locked = lock.find((row) => rowKey(row) === rowKey(chartRow(published)));
    if (locked === undefined || sha256Of(readFileSync(chart)) === locked.sha256) return [];
    const reason = `${chart} is not the locked file; delete it, and run "${command("lock")}"`;
    return [{ path: `releases.${name}.chart`, reason }];
  });
}

/**
 * Writes a script for Helm's plugin, which passes no arguments to a post-renderer.
 * @returns its path, which is an input of the release, and so depends on nothing but the edits
 */
function writePostRenderer(project: string, edits: ChartEdits): string {
  const json = JSON.stringify(edits);
  const main = join(packageRoot(), "dist/components/releases/charts/post-render-main.js");
  const script = `#!/bin/sh\nexec ${[process.execPath, main, json].map(quote).join(" ")}\n`;
  return putWorkFile(project, `post-render/${sha256(json).slice(0, 12)}`, script, 0o755);
}

/**
 * A chart's name and version, as Helm will record them. The version of a published chart may be
 * spelled differently there.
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
