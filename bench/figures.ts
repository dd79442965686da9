import { cpus, totalmem } from "node:os";

/** Date and machine of a run, in one line. */
export function machine(now = new Date()): string {
  const memory = Math.round(totalmem() / 2 ** 30);
  const model = cpus()[0]?.model.trim() ?? "unknown";
  return `${now.toISOString().slice(0, 10)}, ${cpus().length} cores (${model}), ${memory} GiB, Node ${process.versions.node}`;
}

/** Prints what a benchmark or a test has measured. A maintainer copies the figures into docs/benchmarks.md. */
export function reportFigures(title: string, text: string): void {
  console.log(`## ${title}\n\n${text}`);
}

/** The middle value; for an even number of values, the lower of the two in the middle. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)] ?? NaN;
}

/** "2.10 (2.00 to 2.30)" */
export function spread(values: readonly number[], digits = 1): string {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  return `${median(values).toFixed(digits)} (${low.toFixed(digits)} to ${high.toFixed(digits)})`;
}

export const say = (text: string): void => void process.stderr.write(`bench: ${text}\n`);
