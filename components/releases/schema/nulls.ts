import { isMapping } from "#inventory/is-mapping";

/**
 * Helm's values without the keys that are null inside a list. Pulumi's plugin panics on one when the list changes. Helm replaces a list
 * whole, so unlike a null elsewhere, it deletes no default of the chart.
 * @see pulumi-kubernetes, issue 4734
 */
export function withoutNullsInLists<Value>(value: Value, isInList = false): Value {
  if (Array.isArray(value))
    return value.map((item: unknown) => withoutNullsInLists(item, true)) as Value;
  if (!isMapping(value)) return value;
  const entries = Object.entries(value)
    .filter(([, inner]) => inner !== null || !isInList)
    .map(([key, inner]) => [key, withoutNullsInLists(inner, isInList)]);
  return Object.fromEntries(entries) as Value;
}
