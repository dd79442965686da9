import type { Figure } from "./figures";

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
 * Bytes per sample in the long run. The first sample of a chunk takes more than the later ones;
 * measuring the same chunks at two moments gives both sizes.
 */
export function bytesPerValue(early: Written, late: Written): number {
  const further = (late.bytes - early.bytes) / (late.numSamples - early.numSamples);
  const beginning = (late.bytes - further * late.numSamples) / late.numChunks;
  return further + beginning / valuesPerChunk;
}

/** @param size of a sample, bytes */
export function figuresOf({ series, memory, cpu, exporter }: Load, size: number): Figure[] {
  return [
    ["time series", series],
    ...Object.entries(memory).map(([name, used]): Figure => [`MiB of ${name}`, used]),
    ["percent of a core", cpu * 100],
    [`GB for ${days} days`, (series * ((days * 86400) / interval) * size) / 1e9],
    ["MiB of each host's exporter", exporter.memory],
    ["its percent of a core", (exporter.answer / interval) * 100],
  ];
}
