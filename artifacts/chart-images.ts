import { type ImageReader, lockImages, type WantedImage } from "./images";
import { type LockRow, rowKey } from "./lock";

/** The images that charts render. */
export interface ChartImages {
  readonly images: readonly WantedImage[];
  /** A sentence for each reason why there may be more. */
  readonly failures: readonly string[];
}

/**
 * Adds the rows of the charts' images. One that cannot be read is only a warning, since the chart
 * may have a login of its own.
 * @param others the rows of the releases from images @param known rows of the current lock file
 */
export async function withChartImages(
  others: readonly LockRow[],
  known: readonly LockRow[],
  { images, failures }: ChartImages,
  read: ImageReader,
): Promise<{ rows: LockRow[]; warnings: string[] }> {
  const unique = (rows: readonly LockRow[]) => [
    ...new Map(rows.map((row) => [rowKey(row), row])).values(),
  ];
  const { rows, missed } = await lockImages(unique([...known, ...others]), images, read);
  return {
    rows: unique([
      ...others.map((row) => (row.ofChart ? { ...row, ofChart: undefined } : row)),
      ...known.filter(({ ofChart }) => ofChart && failures.length > 0),
      ...rows.map((row): LockRow => (row.ofChart ? row : { ...row, ofChart: true })),
    ]),
    warnings: [...failures, ...missed.map((line) => `a chart's image is not pinned: ${line}`)],
  };
}
