/**
 * The dashboards' files against @grafana/schema. That package has only types, so the compiler lists
 * what they allow. Not proved: the fields of a Prometheus query, names of units and panels, which
 * the schema leaves open, and what Grafana draws.
 */
import ts from "typescript";
import { expect, test } from "vitest";
import { dashboards } from "#components/addons/monitoring/dashboards";
import { renderGrafana } from "#components/addons/monitoring/render-grafana";
import { host } from "#test/support/site";

const entry = "node_modules/@grafana/schema/dist/types/index.d.ts";
const program = ts.createProgram([entry], { strict: true, types: [], lib: ["lib.es5.d.ts"] });
const checker = program.getTypeChecker();
const exported = checker.getExportsOfModule(
  checker.getSymbolAtLocation(program.getSourceFile(entry)!)!,
);
const dashboard = checker.getDeclaredTypeOfSymbol(
  exported.find(({ name }) => name === "Dashboard")!,
);

/**
 * Paths at which JSON is not of a type. An assignment would not do: no text is assignable to an
 * enum.
 */
function misfits(value: unknown, type: ts.Type, path = ""): string[] {
  if (type.flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown)) return [];
  if (type.isUnion()) {
    const each = type.types.map((type) => misfits(value, type, path));
    return (
      each.find(({ length }) => length === 0) ?? each.find(([first]) => first !== path) ?? [path]
    );
  }
  if (type.isLiteral()) return value === type.value ? [] : [path];
  if (!(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)))
    return [typeof value, JSON.stringify(value)].includes(checker.typeToString(type)) ? [] : [path];
  if (!(value instanceof Object) || Array.isArray(value) !== checker.isArrayType(type))
    return [path];
  if (Array.isArray(value))
    return value.flatMap((item, n) => misfits(item, type.getNumberIndexType()!, `${path}/${n}`));
  const keys = new Set([...Object.keys(value), ...type.getProperties().map(({ name }) => name)]);
  return [...keys].flatMap((key) => {
    const property = type.getProperty(key);
    const inner = property ? checker.getTypeOfSymbol(property) : type.getStringIndexType();
    const at = `${path}/${key}`;
    return inner ? misfits((value as Record<string, unknown>)[key], inner, at) : [at];
  });
}

const files = renderGrafana(host("watch", 31, ["monitoring"]));
const fileOf = (name: string) => files[`/etc/grafana/croft/${name}.json`]!;

test.each(dashboards)("$name is a dashboard by Grafana's schema", ({ name }) =>
  expect(misfits(JSON.parse(fileOf(name)), dashboard)).toEqual([]),
);

test.each([
  ['"unit"', '"units"', "/panels/0/fieldConfig/defaults/units"],
  ['"w": 12', '"w": "12"', "/panels/0/gridPos/w"],
  ['"type": "query"', '"type": "list"', "/templating/list/0/type"],
  ['"refresh": 1', '"refresh": 7', "/templating/list/0/refresh"],
  ['"schemaVersion": 39,', "", "/schemaVersion"],
])("one with '%s' changed to '%s' is not", (right, wrong, path) =>
  expect(misfits(JSON.parse(fileOf("croft-host").replace(right, wrong)), dashboard)).toEqual([
    path,
  ]),
);
