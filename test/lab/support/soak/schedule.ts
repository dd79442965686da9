import { Random } from "../random";

export const disruptions = [
  "crash",
  "reboot",
  "cut",
  "backup",
  "drill",
  "killedUp",
  "longCrash",
  "apiCut",
] as const;

/** One step of a soak. Each disruption uses the fields that it needs. */
export interface SoakEvent {
  readonly disruption: (typeof disruptions)[number];
  readonly host: string;
  readonly release: string;
  /** How long a failure lasts, or after which `pulumi up` is killed. */
  readonly seconds: number;
}

/**
 * An endless schedule, in rounds that have each disruption once. The same seed gives the same
 * schedule.
 */
export function* scheduleOf(
  seed: number,
  hosts: readonly string[],
  releases: readonly string[],
): Generator<SoakEvent, never> {
  const random = new Random(seed);
  for (;;)
    for (const disruption of random.shuffled(disruptions))
      yield {
        disruption,
        host: random.pick(hosts),
        release: random.pick(releases),
        // Some end before Kubernetes and Ceph notice, and some after.
        seconds: 5 + random.next(disruption === "killedUp" ? 60 : 115),
      };
}
