import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";
import { layers } from "../../components/layers";
import { renderDeclarations } from "../../inventory/declarations";
import { inventoryJsonSchema, renderJsonSchema } from "../../inventory/json-schema";
import { renderReference } from "../../inventory/reference";

const root = resolve(__dirname, "../..");
const schema = inventoryJsonSchema(layers);

test("stacks/schema.json is what `npm run docs` writes", () => {
  expect(readFileSync(join(root, "stacks", "schema.json"), "utf8")).toBe(renderJsonSchema(schema));
});

test("types/inventory.d.ts is what `npm run docs` writes", async () => {
  expect(readFileSync(join(root, "types", "inventory.d.ts"), "utf8")).toBe(
    await renderDeclarations(layers),
  );
});

test("docs/reference/inventory.md is what `npm run docs` writes", () => {
  expect(readFileSync(join(root, "docs", "reference", "inventory.md"), "utf8")).toBe(
    renderReference(schema),
  );
});

test.each([
  ["metricsServer", "boolean"],
  ["readOnlyRoot", "boolean"],
  ["grafana", "boolean"],
  ["tiebreaker", "string or `false`"],
  ["ports", "list of number or string"],
  ["site", "string"],
])("the reference gives the type of %s as %s", (field, type) => {
  expect(renderReference(schema)).toContain(`| \`${field}\` | ${type} |`);
});

/** Every field's path, with its description in the schema. */
function fields(of: typeof schema, path = ""): [string, string | undefined][] {
  const own = Object.entries(of.properties ?? {}).flatMap(([name, field]) => [
    [`${path}${name}`, field.description] as [string, string | undefined],
    ...fields(field, `${path}${name}.`),
  ]);
  const entry = of.additionalProperties;
  return entry ? [...own, ...fields(entry, `${path}*.`)] : own;
}

test("every field has a description", () => {
  const all = fields(schema);
  expect(all.length).toBeGreaterThan(45);
  expect(all.filter(([, description]) => (description ?? "") === "")).toEqual([]);
});

test("editors learn the required fields, allowed values and defaults", () => {
  expect(schema.required).toEqual(["site", "defaults", "hosts", "mesh"]);
  const host = schema.properties?.["hosts"]?.additionalProperties || undefined;
  expect(host?.required).toEqual(["class", "address", "mesh"]);
  expect(host?.properties?.["state"]).toMatchObject({
    enum: ["present", "offline", "stopped"],
    default: "present",
  });
});
