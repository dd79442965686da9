import { z } from "zod";

/** A mapping, or a list of mappings. */
export function oneOrList<Entry extends z.ZodObject>(entry: Entry) {
  return z.union([entry, z.array(entry)]);
}

/** The entry of a schema created by `oneOrList`; undefined for any other. */
export function entryOfOneOrList(schema: unknown): z.ZodObject | undefined {
  const [entry, list] = schema instanceof z.ZodUnion ? schema.options : [];
  return entry instanceof z.ZodObject && list instanceof z.ZodArray ? entry : undefined;
}
