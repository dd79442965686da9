/** Reads the charts of a site for the Pulumi program, before it creates any component. */
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { chartRow, sha256Of } from "#artifacts/charts";
import { rowKey } from "#artifacts/lock";
import type { ArtifactSources } from "#artifacts/resolve";
import { packageRoot } from "#inventory/project";
import type { Site } from "#inventory/site";
import { command } from "#inventory/suggest";
import type { ComponentFault } from "../../common/refuse";
import type { Release } from "../schema";
import type { ChartMetadata } from "../upgrade/versions";
import { digestWithoutJobs } from "../../migrations/digests";
import { chartDigest } from "./digest";
import { chartMetadata } from "./metadata";
import { planEdits } from "./plan";
import { hasEdits } from "./post-render";
import { writePostRenderer } from "./post-renderer";

export interface ChartFile {
  readonly metadata: ChartMetadata;
  /** Hex SHA-256 of its files. */
  readonly digest: string;
  /** Path of the script that applies Croft's edits to its output. @default absent: there are none */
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
