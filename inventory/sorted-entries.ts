/** By name, in code-unit order, which is the same on every machine, whatever its locale. */
export function sortedEntries<Value>(
  entries: Readonly<Record<string, Value>> = {},
): [string, Value][] {
  return Object.entries(entries).sort(([left], [right]) => (left < right ? -1 : 1));
}
