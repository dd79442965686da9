import { z } from "zod";
import { inventorySchema } from "./schema/inventory";
import { entryOfOneOrList } from "./schema/one-or-list";
import type { InventoryLayer } from "./validate/contract";

/** The part of JSON Schema that is used (draft 7, which editors' YAML servers support best). */
export interface JsonSchema {
  readonly type?: string | readonly string[];
  readonly description?: string;
  readonly default?: unknown;
  readonly examples?: readonly unknown[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly pattern?: string;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
  readonly additionalProperties?: JsonSchema | false;
}

/**
 * The schema of an inventory for editors: completion, descriptions, and basic validation while
 * typing.
 */
export function inventoryJsonSchema(layers: readonly InventoryLayer[]): JsonSchema {
  const { $schema, ...rest } = z.toJSONSchema(inventorySchema(layers), {
    target: "draft-7",
    io: "input",
    // One node for both forms: `properties` counts only for a mapping, and `items` only for a list.
    override: ({ zodSchema, jsonSchema }) => {
      const bare = zodSchema instanceof z.ZodOptional ? zodSchema.unwrap() : zodSchema;
      const [entry] = (entryOfOneOrList(bare) && jsonSchema.anyOf) ?? [];
      if (entry === undefined) return;
      delete jsonSchema.anyOf;
      Object.assign(jsonSchema, entry, { type: ["object", "array"], items: entry });
    },
  });
  return {
    $schema,
    title: "Croft inventory",
    ...rest,
    patternProperties: { "^x-": {} },
  } as JsonSchema;
}

export function renderJsonSchema(schema: JsonSchema): string {
  return `${JSON.stringify(schema, null, 2)}\n`;
}
