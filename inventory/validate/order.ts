import type { Path } from "../fault";

/**
 * In the order of the file, with those of the overlay last. If two entries clash, the later one is
 * reported, whatever their names: it is probably the one just added.
 */
export function inWrittenOrder<Entry>(
  entries: readonly Entry[],
  pathOf: (entry: Entry) => Path,
  isOverlaid: (path: Path) => boolean,
): Entry[] {
  const late = (entry: Entry) => Number(isOverlaid(pathOf(entry)));
  return [...entries].sort((left, right) => late(left) - late(right));
}
