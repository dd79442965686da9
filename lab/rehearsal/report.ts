import type { Interruption } from "./watch";

export interface Rehearsal {
  readonly stack: string;
  /** Git revision of the previous inventory. */
  readonly revision: string;
  readonly upSeconds: number;
  readonly interruptions: readonly Interruption[];
  /** Whether a preview afterwards showed no changes. */
  readonly quiet: boolean;
}

/** What you want to know before you do the same to real machines. */
export function renderReport(rehearsal: Rehearsal): string {
  const { stack, revision, upSeconds, interruptions, quiet } = rehearsal;
  const broken = interruptions.filter(({ times }) => times > 0);
  const uninterrupted = interruptions.filter(({ times }) => times === 0).map(({ what }) => what);
  return [
    "",
    `Rehearsed on the twin of ${stack}, from the inventory in ${revision} to your current one:`,
    `  applied in ${upSeconds.toFixed(1)} s; the preview afterwards is ${quiet ? "empty" : "NOT empty"}`,
    ...broken.map(
      ({ what, times, longestSeconds, totalSeconds }) =>
        `  interrupted: ${what}, ${times} ${times === 1 ? "time" : "times"}, ` +
        `${totalSeconds.toFixed(1)} s in total, ${longestSeconds.toFixed(1)} s at most`,
    ),
    ...(uninterrupted.length === 0 ? [] : [`  never interrupted: ${uninterrupted.join(", ")}`]),
    "  The twin's hosts are containers. docs/developers/lab.md lists what they cannot show.",
    "",
  ].join("\n");
}
