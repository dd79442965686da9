import { cpus, totalmem } from "node:os";
import { table } from "../commands/table";

/** Date and machine of a run, in one line. */
export function machine(now = new Date()): string {
  const memory = Math.round(totalmem() / 2 ** 30);
  const model = cpus()[0]?.model.trim() ?? "unknown";
  return `${now.toISOString().slice(0, 10)}, ${cpus().length} cores (${model}), ${memory} GiB, Node ${process.versions.node}`;
}

/** One measurement, or several of the same thing. */
type Values = number | readonly number[];

/** What was measured, with its unit; the result; and what it is compared with. */
export type Figure = readonly [what: string, values: Values, baseline?: Values];

export function renderFigures(figures: readonly Figure[]): string[] {
  const rows = figures.map(([what, values, baseline]) => {
    const own = [values].flat();
    if (baseline === undefined) return [what, spread(own)];
    const base = [baseline].flat();
    return [what, spread(own), spread(base), (median(own) / median(base)).toFixed(2)];
  });
  return table([["", "median (range)", "baseline", "ratio"], ...rows]);
}

/**
 * Prints what a benchmark or a test has measured. A maintainer copies the figures into
 * docs/developers/benchmarks.md.
 */
export function printFigures(title: string, figures: readonly Figure[]): void {
  console.log([`${title}, on ${machine()}`, ...renderFigures(figures), ""].join("\n"));
}

/** One field of each run. */
export const column = <Field extends string>(
  runs: readonly Readonly<Record<Field, number>>[],
  field: Field,
): number[] => runs.map((run) => run[field]);

/** The middle value; for an even number of values, the lower of the two in the middle. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? NaN;
}

/** "2.1 (2 to 2.34)" */
function spread(values: readonly number[]): string {
  const [middle, low, high] = [median(values), Math.min(...values), Math.max(...values)].map(
    (value) => Number(value.toFixed(2)),
  );
  return values.length === 1 ? `${middle}` : `${middle} (${low} to ${high})`;
}

export const say = (text: string): void => void process.stderr.write(`bench: ${text}\n`);
