import { rows } from "../../provider/text";

/** One complete copy of a host's repository in the bucket. */
export interface Copy {
  readonly host: string;
  /** Its folder below the site's: "nas/2026-12-01-a1b2c3d4". Several copies share it. */
  readonly series: string;
  /** In UTC: "2026-12-01 06:00:00". */
  readonly time: string;
  /** Unique in the bucket, and valid as a file name. */
  readonly name: string;
  /** Paths in its folder. */
  readonly files: readonly string[];
  readonly bytes: number;
}

/**
 * @param listing "PATH;BYTES" for each file in the site's folder
 * @returns oldest first
 */
export function parseCopies(listing: string): Copy[] {
  const all = rows(listing).flatMap((row) => {
    const [, series, path = "", bytes] = /^([^/]+\/[\w-]+)\/(.+);(\d+)$/.exec(row) ?? [];
    return series === undefined ? [] : { series, path, bytes: Number(bytes) };
  });
  const copies = all.flatMap(({ series, path }): Copy[] => {
    const [, day, clock = "", last] = /^copies\/([\d-]+)T([\d.]+)Z-(\d+)$/.exec(path) ?? [];
    if (day === undefined) return [];
    // Later segments belong to later copies, of which the last may be incomplete.
    const isPart = (file: string) =>
      ["config", "README"].includes(file) ||
      Number(/^data\/\d+\/(\d+)$/.exec(file)?.[1]) <= Number(last);
    const own = all.filter((copy) => copy.series === series && isPart(copy.path));
    return [
      {
        host: series.split("/")[0]!,
        series,
        time: `${day} ${clock.replaceAll(".", ":")}`,
        name: `${series.replace("/", "_")}_${last}`,
        files: own.map((copy) => copy.path),
        bytes: own.reduce((sum, { bytes }) => sum + bytes, 0),
      },
    ];
  });
  return copies.sort((a, b) => a.time.localeCompare(b.time));
}
