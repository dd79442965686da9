import { spread } from "./figures";

/** One measurement of a carrier. */
export interface CarrierRun {
  readonly carrier: "tinc" | "wireguard";
  /** TCP payload, in Mbit/s. */
  readonly megabits: number;
  /** CPU seconds that the daemons of both ends used for 10^9 bytes. */
  readonly cpuPerGigabyte: number;
}

const daemons = { tinc: "tinc 1.0, `tincd`", wireguard: "WireGuard, `wireguard-go`" } as const;

/** The report on tinc and WireGuard. */
export function renderMesh(machine: string, seconds: number, runs: readonly CarrierRun[]): string {
  const rows = (["tinc", "wireguard"] as const).map((carrier) => {
    const own = runs.filter((run) => run.carrier === carrier);
    const megabits = spread(
      own.map((run) => run.megabits),
      0,
    );
    const cpu = spread(own.map((run) => run.cpuPerGigabyte));
    return `| ${daemons[carrier]} | ${megabits} | ${cpu} |`;
  });
  return `Measured by \`npm run bench -- mesh\` on ${machine}.

One TCP connection runs for ${seconds} seconds between two hosts of a site with \`mesh.kind: both\`, bound to the interface of the
measured carrier. The carriers take turns, with ${runs.length / 2} runs each. Both hosts are containers on the same machine and share its
cores. WireGuard in the kernel has no daemon and is faster; it is not measured here.

| carrier | Mbit/s, median (range) | CPU seconds of both daemons per gigabyte |
| --- | --- | --- |
${rows.join("\n")}
`;
}
