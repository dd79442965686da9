/** The module `croft/inventory`, which has only types. */
import { compile, type JSONSchema } from "json-schema-to-typescript";
import { z } from "zod";
import { inventorySchema } from "./schema/inventory";
import type { InventoryLayer } from "./validate/contract";

const bannerComment = `// \`npm run docs\` writes this file from the schema.

/** What an included function gets. */
export interface Stack {
  readonly name: string;
  /** What \`pulumi config set\` has written into Pulumi.STACK.yaml, without the secrets. */
  readonly config: Readonly<Record<string, string | undefined>>;
  /** \`web.domain\`, or else \`domain\`. */
  readonly domain: string | undefined;
}`;

/** An included file has only a part of a site, so no field is required outside a release. */
function partial(schema: unknown): unknown {
  return JSON.parse(
    JSON.stringify(schema, (key, value: unknown) =>
      key === "required" && Array.isArray(value) ? undefined : value,
    ),
  );
}

export function renderDeclarations(layers: readonly InventoryLayer[]): Promise<string> {
  const { properties } = z.toJSONSchema(inventorySchema(layers).omit({ include: true }), {
    target: "draft-7",
    io: "input",
  }) as JSONSchema;
  const { releases, ...others } = properties!;
  const release = { ...(releases!.additionalProperties as JSONSchema), title: "Release" };
  const schema: JSONSchema = {
    type: "object",
    description: "A part of an inventory, as an included file exports it.",
    additionalProperties: false,
    properties: {
      ...(partial(others) as JSONSchema["properties"]),
      releases: { ...releases, additionalProperties: { anyOf: [release, { type: "null" }] } },
    },
  };
  return compile(schema, "Inventory", {
    bannerComment,
    ignoreMinAndMaxItems: true,
    style: { printWidth: 100 },
  });
}
