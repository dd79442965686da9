/** What the monitoring host's daemons use with this many hosts. */
export interface Load {
  readonly hosts: number;
  /** Time series of Prometheus. */
  readonly series: number;
  /** By daemon, MiB. */
  readonly memory: Readonly<Record<string, number>>;
  /** Of all of them, share of one core. */
  readonly cpu: number;
  /** Bytes on disk per sample. */
  readonly bytesPerValue: number;
  /** The real exporter. */
  readonly exporter: {
    /** MiB. */
    readonly memory: number;
    /** CPU seconds per scrape. */
    readonly answer: number;
  };
}

/** The samples that Prometheus has written up to some moment, from a block's meta.json. */
export interface Written {
  readonly bytes: number;
  readonly numSamples: number;
  readonly numChunks: number;
}

/** Scrape interval in seconds. */
export const interval = 15;
const days = 90;
/** Prometheus starts a new chunk of a time series after this many samples. */
const valuesPerChunk = 120;

/**
 * Bytes per sample in the long run. The first sample of a chunk takes more than the later ones; measuring the same chunks at
 * two moments gives both sizes.
 */
export function bytesPerValue(early: Written, late: Written): number {
  const further = (late.bytes - early.bytes) / (late.numSamples - early.numSamples);
  const beginning = (late.bytes - further * late.numSamples) / late.numChunks;
  return further + beginning / valuesPerChunk;
}

/** GB for 90 days. @param size of a value, bytes */
function disk({ series }: Load, size: number): number {
  return (series * ((days * 86400) / interval) * size) / 1e9;
}

const percent = (share: number) => `${(share * 100).toFixed(1)} %`;

/** The report on monitoring. */
export function renderMonitoring(machine: string, loads: readonly Load[]): string {
  // All hosts repeat the samples of one. With fewer hosts, fewer scrapes are late, and late samples are larger.
  const { exporter, bytesPerValue: size } = loads[0]!;
  const rows = loads.map((load) => {
    const { hosts, series, memory, cpu } = load;
    const all = Object.values(memory).reduce((sum, one) => sum + one, 0);
    const parts = Object.entries(memory).map(([name, one]) => `${name} ${one.toFixed(0)}`);
    return `| ${hosts} | ${series} | ${all.toFixed(0)} (${parts.join(", ")}) | ${percent(cpu)} | ${disk(load, size).toFixed(1)} |`;
  });
  return `Measured by \`npm run bench -- monitoring\` on ${machine}.

Debian's daemons run with the options and files that the monitoring host gets. One host is this machine with a real exporter,
and the others are **simulated**: they repeat its answers. A cluster's components are not among them, and add to the figures.
Memory is that of the first minutes, and grows while Prometheus collects its first two hours. The space on the disk is computed
from the size of the first values. The budget for 10 hosts is 400 MiB and 10 GB.

| hosts | time series | MiB of memory | of one core | GB for ${days} days |
| --- | --- | --- | --- | --- |
${rows.join("\n")}

On each host, the exporter takes ${exporter.memory.toFixed(0)} MiB and ${percent(exporter.answer / interval)} of one core. The budget is 1 %.
`;
}
