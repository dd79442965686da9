import { readdirSync, readFileSync } from "node:fs";

const PERIOD_MILLISECONDS = 250;

/**
 * Runs `work` and measures the most memory that all descendants of this process used at one moment,
 * in MiB.
 */
export async function peakMemory<T>(work: () => Promise<T>): Promise<{ done: T; peakMiB: number }> {
  let peakKiB = 0;
  const timer = setInterval(() => {
    const sizes = descendants(process.pid).map(proportionalKiB);
    peakKiB = Math.max(
      peakKiB,
      sizes.reduce((sum, size) => sum + size, 0),
    );
  }, PERIOD_MILLISECONDS);
  try {
    const done = await work();
    return { done, peakMiB: Math.round(peakKiB / 1024) };
  } finally {
    clearInterval(timer);
  }
}

function descendants(ancestor: number): number[] {
  const children = new Map<number, number[]>();
  for (const name of readdirSync("/proc").filter((entry) => /^\d+$/.test(entry))) {
    const stat = contentOf(`/proc/${name}/stat`);
    // The process name, in parentheses, may contain anything.
    const parent = Number(stat.slice(stat.lastIndexOf(")") + 2).split(" ")[1]);
    children.set(parent, [...(children.get(parent) ?? []), Number(name)]);
  }
  const below = (pid: number): number[] =>
    (children.get(pid) ?? []).flatMap((child) => [child, ...below(child)]);
  return below(ancestor);
}

/**
 * Memory that several processes share counts in part for each of them, so that the sum counts it
 * once.
 */
export function proportionalKiB(pid: number): number {
  return Number(/^Pss: +(\d+) kB$/m.exec(contentOf(`/proc/${pid}/smaps_rollup`))?.[1] ?? 0);
}

/** Empty if the process has exited in the meantime. */
function contentOf(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}
