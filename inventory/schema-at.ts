import { z } from "zod";
import type { Path } from "./fault";
import type { JsonSchema } from "./json-schema";
import { entryOfOneOrList } from "./schema/one-or-list";
import { ownValue } from "./source";

/** What a schema says about the value at a path. */
export interface Field extends Pick<JsonSchema, "examples" | "default"> {
  /** Without the wrapper that makes it optional; undefined for an unknown key. */
  readonly schema: z.ZodType | undefined;
  readonly isOptional: boolean;
  /** The names of its fields. Empty if it is no mapping, or if any name is allowed. */
  readonly keys: readonly string[];
}

export function fieldAt(root: z.ZodType, path: Path): Field {
  const declared = path.reduce<z.ZodType | undefined>((outer, step) => {
    const entry = entryOfOneOrList(unwrapped(outer));
    if (entry && typeof step === "number") return entry;
    return inside(entry ?? asMapping(unwrapped(outer)), step);
  }, root);
  const schema = entryOfOneOrList(unwrapped(declared)) ?? unwrapped(declared);
  const mapping = asMapping(schema);
  return {
    ...(declared instanceof z.ZodDefault && { default: declared.def.defaultValue }),
    ...schema?.meta(),
    ...declared?.meta(),
    schema,
    isOptional: declared !== unwrapped(declared),
    keys: mapping instanceof z.ZodObject ? Object.keys(mapping.shape) : [],
  };
}

function inside(schema: z.ZodType | undefined, step: string | number): z.ZodType | undefined {
  if (schema instanceof z.ZodObject)
    return ownValue(schema.shape as Record<string, z.ZodType>, String(step));
  if (schema instanceof z.ZodRecord) return schema.valueType as z.ZodType;
  if (schema instanceof z.ZodArray && typeof step === "number") return schema.element as z.ZodType;
  return undefined;
}

/** For a value that has both a short form and a mapping form, the mapping form. */
function asMapping(schema: z.ZodType | undefined): z.ZodType | undefined {
  return schema instanceof z.ZodUnion
    ? schema.options.find((option) => option instanceof z.ZodObject)
    : schema;
}

function unwrapped(schema: z.ZodType | undefined): z.ZodType | undefined {
  const isWrapper =
    schema instanceof z.ZodOptional ||
    schema instanceof z.ZodDefault ||
    schema instanceof z.ZodPrefault;
  return isWrapper ? unwrapped(schema.unwrap() as z.ZodType) : schema;
}
