import { isMapping } from "#inventory/is-mapping";
import { propertyPath } from "#provider/grpc/detailed-diff";
import type { StoredRelease } from "#components/kubernetes/live/api/helm-records";

/** First word of the description, in Helm's history, of every revision that Croft creates. */
const mark = "Croft";

type Values = Readonly<Record<string, unknown>>;

/** The description of a revision that replaces this one. */
export const insteadOf = (revision: number) => `${mark}, instead of revision ${revision}`;

/**
 * The description that the release is declared with. It changes if the newest revision is somebody
 * else's, has failed or has undeclared values: Helm creates a new revision only if an input
 * changes, and this is that input.
 *
 * @returns "Croft", "Croft, instead of revision 7"
 */
export function descriptionOf(newest: StoredRelease | undefined, values: Values): string {
  if (newest === undefined) return mark;
  const { description = "", status } = newest.info;
  const ours =
    status === "deployed" &&
    description.startsWith(mark) &&
    Object.keys(addedValues(newest, values)).length === 0;
  return ours ? description : insteadOf(newest.version);
}

/**
 * Undeclared values of a revision, by path: `{ "values.greeting": "undeclared" }`. Values that were
 * declared differently are the release's own difference. The values themselves are not quoted: they
 * may be secrets.
 */
export function addedValues(
  { config = {} }: StoredRelease,
  values: Values,
): Record<string, string> {
  const below = (path: string, given: unknown, declared: unknown): string[] => {
    if (!isMapping(given)) return declared === undefined ? [path] : [];
    if (declared !== undefined && !isMapping(declared)) return [];
    const inside = Object.entries(given);
    if (inside.length === 0 && declared === undefined) return [path];
    return inside.flatMap(([key, value]) => below(propertyPath(path, key), value, declared?.[key]));
  };
  return Object.fromEntries(below("values", config, values).map((path) => [path, "undeclared"]));
}
