import { z } from "zod";
import { type Finding, type Path, pathText } from "./fault";
import { foreignValue } from "./foreign-fields";
import { isMapping } from "./is-mapping";
import { codeOf, onOneLine } from "./one-line";
import { metaAt, schemaAt } from "./schema-at";
import { inventory } from "./schema/inventory";
import { command } from "./suggest";
import { hostGroups, misplacedSections, unknownKey } from "./unknown-keys";

const missing = "is missing";

const upgradeStep =
  '. If a site runs with this inventory, first follow "An inventory without `defaults`" in Croft\'s CHANGELOG.md, since that line ' +
  "makes its web apps private and isolates its releases";

/** Validates plain data against the schema. Each message says what to write instead. */
export function schemaFindings(value: unknown): Finding[] {
  const result = inventory.safeParse(value, { reportInput: true });
  const misplaced = [...misplacedSections(value), ...hostGroups(value)];
  const inside = ({ path }: Finding) =>
    misplaced.some(({ path: [section, name] }) => path[0] === section && path[1] === name);
  const found = result.success ? [] : result.error.issues.flatMap((issue) => findings(issue));
  const all = [...misplaced, ...found.filter((finding) => !inside(finding))];
  const meant = new Set(all.flatMap((finding) => (finding.meant ? [pathText(finding.meant)] : [])));
  return once(all).filter(
    ({ path, reason }) => !reason.startsWith(missing) || !meant.has(pathText(path)),
  );
}

/** A number that is not a safe integer violates its range twice, which is one fault to a person. */
function once(all: readonly Finding[]): Finding[] {
  return [
    ...new Map(
      all.map((finding) => [JSON.stringify([finding.path, finding.reason]), finding]),
    ).values(),
  ];
}

function findings(issue: z.core.$ZodIssue): Finding[] {
  const path = issue.path.map((step) => (typeof step === "symbol" ? String(step) : step));
  // Of one mapping or a list of them, only the form that was written is validated.
  if (issue.code === "invalid_union" && schemaAt(path) instanceof z.ZodObject)
    return issue.errors[Array.isArray(issue.input) ? 1 : 0]!.flatMap((inner) =>
      findings({ ...inner, path: [...path, ...inner.path] }),
    );
  if (issue.code !== "unrecognized_keys")
    return [{ path, reason: foreignValue(path, issue.input) ?? reason(issue, path) }];
  const around = isMapping(issue.input) ? issue.input : {};
  return issue.keys.map((key) => unknownKey([...path, key], around));
}

/** Quotes of a word processor, which YAML takes for letters. */
const typographicQuote = /^[\p{Pi}\p{Pf}\u201a\u201e]/u;

function reason(issue: z.core.$ZodIssue, path: Path): string {
  const [sign] = (typeof issue.input === "string" && typographicQuote.exec(issue.input)) || [];
  if (sign !== undefined)
    return `begins with ${codeOf(sign)}, which is not a quote in YAML; write plain quotes, or none`;
  switch (issue.code) {
    case "invalid_type":
      return typeReason(issue.expected, issue.input, path);
    case "invalid_value":
      // Only for strings does the schema have a message of its own.
      return issue.input === undefined || issue.input === null
        ? typeReason("value", issue.input, path)
        : typeof issue.input === "string" && issue.values.some((value) => value === +issue.input!)
          ? "must be an integer; remove the quotes"
          : issue.message.startsWith("Invalid")
            ? `must be ${issue.values.length === 1 ? "" : "one of "}${issue.values.map(String).join(", ")}`
            : issue.message;
    case "too_small":
    case "too_big":
      return issue.origin === "number" || issue.origin === "int"
        ? rangeReason(path)
        : issue.message;
    default:
      return issue.message;
  }
}

function typeReason(expected: string, input: unknown, path: Path): string {
  if (input === undefined)
    return `${missing}; ${instead(path)}${pathText(path) === "defaults" ? upgradeStep : ""}`;
  if (input === null)
    return `is empty; ${instead(path)}${isOptional(path) ? ", or remove the line" : ""}`;
  switch (expected) {
    case "string":
      return typeof input === "object"
        ? `must be a string; ${instead(path)}`
        : schemaAt(path)?.safeParse(String(input)).success === false
          ? `must be a string; ${instead(path)}`
          : "must be a string; put the value in quotes";
    case "int":
    case "number":
      return typeof input === "string" && /^\d+$/.test(input)
        ? "must be an integer; remove the quotes"
        : `must be an integer; ${instead(path)}`;
    case "boolean":
      return "must be true or false";
    case "array":
      return `must be a list; ${instead(path)}`;
    default:
      return `must be a mapping; ${
        typeof input === "string" && /^[a-z][\w-]*:(?!\/\/)\S/i.test(input)
          ? "put a plain space after the colon"
          : path.length === 0
            ? "write `site: home`, and put every other section on its own line"
            : instead(path)
      }`;
  }
}

/** What to write, from the schema's own examples. */
function instead(path: Path): string {
  const meta = metaAt(path);
  const example = meta.examples?.[0] ?? meta.default;
  const key = path.at(-1);
  if (typeof key === "number") {
    const list = metaAt(path.slice(0, -1)).examples?.[0];
    return Array.isArray(list) ? `write one like ${onOneLine(list[0])}` : below(schemaAt(path));
  }
  if (example === undefined || key === undefined) return below(schemaAt(path));
  const then =
    pathText(path) === "hosts"
      ? `, then fetch its key with \`${command("trust", "--stack STACK")}\``
      : "";
  return `write a line like \`${key}: ${onOneLine(example)}\`${then}`;
}

function below(schema: z.ZodType | undefined): string {
  if (schema instanceof z.ZodObject)
    return `write its fields between { and } (${Object.keys(schema.shape).join(", ")})`;
  if (schema instanceof z.ZodArray) return "write its entries between [ and ]";
  return schema instanceof z.ZodRecord
    ? "write indented `name: value` lines below it"
    : "write a value";
}

/** Whether the inventory is still complete without this value. */
function isOptional(path: Path): boolean {
  // Optional in the schema, because they may be written elsewhere, but required.
  if (["architecture", "hostKey"].includes(String(path.at(-1)))) return false;
  if (path[2] === "programs" && path[4] === "image") return false;
  // Other lines depend on these.
  if (["hosts", "classes"].includes(String(path[0])) && path.length <= 2) return false;
  const around = schemaAt(path.slice(0, -1));
  return (
    schemaAt(path, false) instanceof z.ZodOptional ||
    around instanceof z.ZodRecord ||
    around instanceof z.ZodArray
  );
}

function rangeReason(path: Path): string {
  const schema = schemaAt(path);
  const { minValue, maxValue } = schema as unknown as { minValue: number; maxValue: number };
  return `must be from ${minValue} to ${maxValue}`;
}
