import { z } from "zod";
import type { Path } from "../fault";

/** A mapping, or a list of mappings. */
export function oneOrList<Entry extends z.ZodObject>(entry: Entry) {
  return z.union([entry, z.array(entry)]);
}

/** The entry of a schema created by `oneOrList`; undefined for any other. */
export function entryOfOneOrList(schema: unknown): z.ZodObject | undefined {
  const [entry, list] = schema instanceof z.ZodUnion ? schema.options : [];
  return entry instanceof z.ZodObject && list instanceof z.ZodArray ? entry : undefined;
}

/**
 * The entries of such a value, each with its place in the inventory. A refused entry of a list has
 * no fields.
 */
export function entriesAt<Entry extends object>(
  path: Path,
  written: Entry | readonly (Entry | undefined)[] | undefined,
): (Partial<Entry> & { readonly at: Path })[] {
  if (written === undefined) return [];
  return Array.isArray(written)
    ? written.map((entry, index) => ({ ...entry, at: [...path, index] }))
    : [{ ...(written as Entry), at: path }];
}
