import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { layers } from "../components/layers";
import { renderDeclarations } from "../inventory/declarations";
import { inventoryJsonSchema, renderJsonSchema } from "../inventory/json-schema";
import { renderReference } from "../inventory/reference";

/**
 * `npm run docs`: writes what is derived from the schema to where people and editors look for it.
 */
const schema = inventoryJsonSchema(layers);
writeFileSync(join("stacks", "schema.json"), renderJsonSchema(schema));
writeFileSync(join("docs", "reference", "inventory.md"), renderReference(schema));
void renderDeclarations(layers).then((text) =>
  writeFileSync(join("types", "inventory.d.ts"), text),
);
