import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { renderDeclarations } from "./declarations";
import { inventoryJsonSchema, renderJsonSchema } from "./json-schema";
import { renderReference } from "./reference";

/** `npm run docs`: writes what is derived from the schema to where people and editors look for it. */
const schema = inventoryJsonSchema();
writeFileSync(join("stacks", "schema.json"), renderJsonSchema(schema));
writeFileSync(join("docs", "inventory.md"), renderReference(schema));
void renderDeclarations().then((text) => writeFileSync(join("types", "inventory.d.ts"), text));
