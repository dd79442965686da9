import { z } from "zod";
import type { Path } from "./fault";
import type { JsonSchema } from "./json-schema";
import { inventory } from "./schema/inventory";
import { entryOfOneOrList } from "./schema/one-or-list";
import { ownValue } from "./source";

/** Examples and default of the value at a path. */
export function metaAt(path: Path): Pick<JsonSchema, "examples" | "default"> {
  return { ...schemaAt(path)?.meta(), ...schemaAt(path, false)?.meta() } as JsonSchema;
}

/** The fields of the mapping at a path, by name; undefined if any name is allowed. */
export function shapeAt(path: Path): Record<string, z.ZodType> | undefined {
  const schema = asMapping(schemaAt(path));
  return schema instanceof z.ZodObject ? (schema.shape as Record<string, z.ZodType>) : undefined;
}

/** The schema of the value at a path. @param bare without the wrapper that makes it optional */
export function schemaAt(path: Path, bare = true): z.ZodType | undefined {
  let schema: z.ZodType | undefined = inventory;
  for (const step of path) {
    const entry: z.ZodType | undefined = entryOfOneOrList(unwrapped(schema));
    schema =
      entry && typeof step === "number"
        ? entry
        : inside(entry ?? asMapping(unwrapped(schema)), step);
  }
  return bare ? (entryOfOneOrList(unwrapped(schema)) ?? unwrapped(schema)) : schema;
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
  return schema instanceof z.ZodOptional ? unwrapped(schema.unwrap() as z.ZodType) : schema;
}
