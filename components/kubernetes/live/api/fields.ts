import { isMapping } from "#inventory/is-mapping";

/** An object, or a mapping inside it. */
export type Fields = Readonly<Record<string, unknown>>;

/** The value if it is a mapping, else an empty one. */
export function fieldsOf(value: unknown): Fields {
  return isMapping(value) ? value : {};
}

export function without(fields: Fields, ...names: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
}

/** Annotations of an object or of a pod template; empty if there are none. */
export function annotationsOf(object: Fields): Fields {
  return fieldsOf(fieldsOf(object["metadata"])["annotations"]);
}

/**
 * The object with these annotations instead of its own. If there are none, the field is left out,
 * as in the API.
 */
export function annotated(object: Fields, annotations: Fields): Fields {
  const bare = without(fieldsOf(object["metadata"]), "annotations");
  const some = Object.keys(annotations).length > 0;
  return { ...object, metadata: some ? { ...bare, annotations } : bare };
}
