/** So that the order of a list in the inventory changes nothing. */
export const sorted = (list: string[]): string[] => list.toSorted();

/** By name, in code-unit order, which is the same on every machine, whatever its locale. */
export function sortedEntries<Value>(
  entries: Readonly<Record<string, Value>> = {},
): [string, Value][] {
  return Object.entries(entries).sort(([left], [right]) => (left < right ? -1 : 1));
}

export const sortedMapping = <Value>(mapping: Record<string, Value>): Record<string, Value> =>
  Object.fromEntries(sortedEntries(mapping));
