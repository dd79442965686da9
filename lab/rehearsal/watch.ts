import { setTimeout as sleep } from "node:timers/promises";

/** Something that should keep answering while a change is applied. */
export interface Watched {
  /** For the report: "the web app", "ssh to node1". */
  readonly what: string;
  /** Whether it answers now. Takes about a second at most and never throws. */
  answers(): Promise<boolean>;
}

/** How often and how long something did not answer. */
export interface Interruption {
  readonly what: string;
  readonly times: number;
  /** From the first failed probe to the next successful one, so accurate to about one probe. */
  readonly longestSeconds: number;
  readonly totalSeconds: number;
}

export interface Sample {
  /** Milliseconds on any monotonic clock. */
  readonly at: number;
  readonly answered: boolean;
}

const PERIOD_MS = 250;

/**
 * Probes everything four times a second from now on.
 * @returns function that stops this and reports the interruptions
 */
export function watch(watched: readonly Watched[]): () => Promise<Interruption[]> {
  let stopped = false;
  const running = watched.map(async (target) => {
    const samples: Sample[] = [];
    while (!stopped) {
      const at = performance.now();
      samples.push({ at, answered: await target.answers() });
      await sleep(Math.max(0, at + PERIOD_MS - performance.now()));
    }
    return interruptionOf(target.what, samples, performance.now());
  });
  return () => {
    stopped = true;
    return Promise.all(running);
  };
}

/** @param end when the probing stopped; an interruption may last until then */
export function interruptionOf(
  what: string,
  samples: readonly Sample[],
  end: number,
): Interruption {
  const outages: number[] = [];
  let since: number | undefined;
  for (const { at, answered } of [...samples, { at: end, answered: true }]) {
    if (!answered) since ??= at;
    else if (since !== undefined) {
      outages.push((at - since) / 1000);
      since = undefined;
    }
  }
  return {
    what,
    times: outages.length,
    longestSeconds: Math.max(0, ...outages),
    totalSeconds: outages.reduce((sum, outage) => sum + outage, 0),
  };
}
