import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import {
  chartFile,
  chartName,
  isChartUrl,
  type PublishedChart,
} from "../inventory/published-chart";
import type { Learned } from "./learn";
import { type LockRow, rowKey } from "./lock";

/** A published chart that an inventory names, and the base URL of its site's mirror. */
export interface WantedChart extends PublishedChart {
  readonly mirror?: string;
}

export function sha256Of(bytes: Buffer): string {
  return createHash("sha256").update(bytes).digest("hex");
}

/** A chart's line in a lock file, without its hash. */
export function chartRow(chart: PublishedChart): Omit<LockRow, "sha256"> {
  const { url: source, version } = chart;
  return { name: chartName(chart), version, architecture: "all", source };
}

/** Where a mirror holds a chart: `charts/` there has the content of `artifacts/charts/`. */
export function chartOnMirror(chart: PublishedChart): string {
  return chartFile(chart).slice("artifacts/".length);
}

/**
 * The published charts of an inventory. @param inventory as parsed from YAML; it may have faults
 */
export function chartsIn(inventory: unknown): WantedChart[] {
  const { releases, artifacts } = (inventory ?? {}) as {
    releases?: Record<string, { chart?: unknown; version?: unknown } | null> | null;
    artifacts?: { mirror?: { http?: unknown } | null } | null;
  };
  const mirror = artifacts?.mirror?.http;
  return Object.values(releases ?? {}).flatMap((release) => {
    const { chart: url, version } = release ?? {};
    if (typeof url !== "string" || typeof version !== "string" || !isChartUrl(url)) return [];
    return [{ url, version, ...(typeof mirror === "string" ? { mirror } : {}) }];
  });
}

/**
 * Puts every wanted chart into the project, verified against its locked hash, and removes those
 * that no inventory uses any more.
 *
 * @param known rows of the current lock file
 * @param download fetches a chart that is not in the project
 * @returns the charts' rows
 */
export async function keepCharts(
  project: string,
  known: readonly LockRow[],
  wanted: readonly WantedChart[],
  download: (chart: WantedChart) => Promise<Buffer>,
): Promise<Learned> {
  const rows = new Map<string, LockRow>();
  const missed: string[] = [];
  for (const chart of wanted) {
    const row = chartRow(chart);
    const key = rowKey(row);
    if (rows.has(key)) continue;
    const locked = known.find((row) => rowKey(row) === key);
    if (locked !== undefined) rows.set(key, locked);
    const file = resolve(project, chartFile(chart));
    try {
      const bytes = existsSync(file) ? readFileSync(file) : await download(chart);
      const sha256 = sha256Of(bytes);
      if (locked !== undefined && locked.sha256 !== sha256)
        throw new Error(`its SHA-256 is ${sha256}, but ${locked.sha256} is locked`);
      mkdirSync(dirname(file), { recursive: true });
      // A truncated file would be locked by the next run.
      writeFileSync(`${file}.new`, bytes);
      renameSync(`${file}.new`, file);
      rows.set(key, locked ?? { ...row, sha256 });
    } catch (error) {
      missed.push(`${key}: ${(error as Error).message}`);
    }
  }
  for (const { architecture, source: url, version, ...row } of known)
    if (architecture === "all" && !rows.has(rowKey({ ...row, version, architecture })))
      rmSync(resolve(project, chartFile({ url, version })), { force: true });
  return { rows: [...rows.values()], missed };
}
