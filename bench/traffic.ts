/** One host's counts from a trace of the provider (environment variable CROFT_TRACE). */
export interface HostTraffic {
  readonly host: string;
  readonly connections: number;
  readonly roundTrips: number;
}

/**
 * SSH connections and round trips by host, in name order.
 * @param text the provider's trace, as JSON lines
 */
export function traffic(text: string): readonly HostTraffic[] {
  const counts = new Map<string, { connections: number; roundTrips: number }>();
  for (const line of text.split("\n").filter((line) => line !== "")) {
    const { event, host } = JSON.parse(line) as { event: string; host: string };
    if (event !== "connect" && event !== "trip") continue;
    const count = counts.get(host) ?? { connections: 0, roundTrips: 0 };
    if (event === "connect") count.connections++;
    else count.roundTrips++;
    counts.set(host, count);
  }
  return [...counts]
    .map(([host, count]) => ({ host, ...count }))
    .sort((a, b) => (a.host < b.host ? -1 : 1));
}

/** CPU seconds that all hosts together have spent on the probes in a trace. */
export function hostSeconds(text: string): number {
  const lines = text.split("\n").filter((line) => line !== "");
  return lines.reduce(
    (sum, line) => sum + ((JSON.parse(line) as { cpuSeconds?: number }).cpuSeconds ?? 0),
    0,
  );
}
