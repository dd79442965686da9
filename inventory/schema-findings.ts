import { z } from "zod";
import { composeNames } from "./compose-names";
import { type Finding, type Path, pathText } from "./fault";
import { codeOf, onOneLine } from "./one-line";
import { fieldAt } from "./schema-at";
import { command, suggest } from "./suggest";

const missing = "is missing";

const upgradeStep =
  '. If a site runs with this inventory, first follow "An inventory without `defaults`" in Croft\'s CHANGELOG.md, since that line ' +
  "makes its web apps private and isolates its releases";

/** Validates plain data against the schema. Each message says what to write instead. */
export function schemaFindings(root: z.ZodType, value: unknown): Finding[] {
  const issues = root.safeParse(value, { reportInput: true }).error?.issues ?? [];
  const all = issues.flatMap((issue) => findings(root, issue));
  const meant = new Set(all.flatMap((finding) => (finding.meant ? [pathText(finding.meant)] : [])));
  // A number that is not a safe integer violates its range twice, which is one fault to a person.
  const distinct = new Map(all.map((found) => [JSON.stringify([found.path, found.reason]), found]));
  return [...distinct.values()].filter(
    ({ path, reason }) => !reason.startsWith(missing) || !meant.has(pathText(path)),
  );
}

function findings(root: z.ZodType, issue: z.core.$ZodIssue): Finding[] {
  const path = issue.path.map((step) => (typeof step === "symbol" ? String(step) : step));
  // Of one mapping or a list of them, only the form that was written is validated.
  if (issue.code === "invalid_union" && fieldAt(root, path).schema instanceof z.ZodObject)
    return issue.errors[Array.isArray(issue.input) ? 1 : 0]!.flatMap((inner) =>
      findings(root, { ...inner, path: [...path, ...inner.path] }),
    );
  if (issue.code !== "unrecognized_keys") return [{ path, reason: reason(root, issue, path) }];
  return issue.keys.map((key) => unknownKey(root, path, key, issue.input ?? {}));
}

/** With the key that was probably meant. @param mapping the one that has the key */
function unknownKey(root: z.ZodType, around: Path, key: string, mapping: object): Finding {
  const path = [...around, key];
  const { keys } = fieldAt(root, around);
  const equivalent = composeNames.get(key)?.find((field) => keys.includes(field));
  if (equivalent !== undefined) {
    const meant = [...around, equivalent];
    const reason = `is Docker Compose's name for \`${equivalent}\`; ${instead(root, meant)}`;
    return { path, reason, meant };
  }
  const absent = keys.filter((other) => !Object.hasOwn(mapping, other));
  const similar = suggest(key, absent);
  return similar === undefined
    ? {
        path,
        reason: `is unknown here; check its indentation, or remove it (known here: ${keys.toSorted().join(", ")})`,
      }
    : { path, reason: `is unknown; did you mean ${similar}?`, meant: [...around, similar] };
}

/** Quotes of a word processor, which YAML takes for letters. */
const typographicQuote = /^[\p{Pi}\p{Pf}\u201a\u201e]/u;

function reason(root: z.ZodType, issue: z.core.$ZodIssue, path: Path): string {
  const { input, message } = issue;
  const [sign] = (typeof input === "string" && typographicQuote.exec(input)) || [];
  if (sign !== undefined)
    return `begins with ${codeOf(sign)}, which is not a quote in YAML; write plain quotes, or none`;
  if (issue.code === "invalid_type") return typeReason(root, issue.expected, input, path);
  if (issue.code === "invalid_value") {
    const { values } = issue;
    if (input === undefined || input === null) return typeReason(root, "value", input, path);
    if (typeof input === "string" && values.includes(Number(input)))
      return "must be an integer; remove the quotes";
    // Only for strings does the schema have a message of its own.
    if (!message.startsWith("Invalid")) return message;
    return `must be ${values.length === 1 ? "" : "one of "}${values.map(String).join(", ")}`;
  }
  const { schema } = fieldAt(root, path);
  const isOutOfRange = issue.code === "too_small" || issue.code === "too_big";
  return isOutOfRange && schema instanceof z.ZodNumber
    ? `must be from ${schema.minValue} to ${schema.maxValue}`
    : message;
}

function typeReason(root: z.ZodType, expected: string, input: unknown, path: Path): string {
  const advice = instead(root, path);
  if (input === undefined)
    return `${missing}; ${advice}${pathText(path) === "defaults" ? upgradeStep : ""}`;
  if (input === null)
    return `is empty; ${advice}${isRemovable(root, path) ? ", or remove the line" : ""}`;
  switch (expected) {
    case "string": {
      const { schema } = fieldAt(root, path);
      const needsQuotes =
        typeof input !== "object" && schema?.safeParse(String(input)).success !== false;
      return `must be a string; ${needsQuotes ? "put the value in quotes" : advice}`;
    }
    case "int":
    case "number": {
      const isQuoted = typeof input === "string" && /^\d+$/.test(input);
      return `must be an integer; ${isQuoted ? "remove the quotes" : advice}`;
    }
    case "boolean":
      return "must be true or false";
    case "array":
      return `must be a list; ${advice}`;
    default:
      return `must be a mapping; ${advice}`;
  }
}

/** What to write, from the schema's own examples. */
function instead(root: z.ZodType, path: Path): string {
  const key = path.at(-1);
  if (key === undefined) return "write `site: home`, and put every other section on its own line";
  const field = fieldAt(root, path);
  if (typeof key === "number") {
    const list = fieldAt(root, path.slice(0, -1)).examples?.[0];
    return Array.isArray(list) ? `write one like ${onOneLine(list[0])}` : below(field.schema);
  }
  const example = field.examples?.[0] ?? field.default;
  if (example === undefined) return below(field.schema);
  const trust = `, then fetch its key with \`${command("trust", "--stack STACK")}\``;
  const line = `write a line like \`${key}: ${onOneLine(example)}\``;
  return pathText(path) === "hosts" ? line + trust : line;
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
function isRemovable(root: z.ZodType, path: Path): boolean {
  // Optional in the schema, because they may be written elsewhere, but required.
  if (["architecture", "hostKey"].includes(String(path.at(-1)))) return false;
  if (path[2] === "programs" && path[4] === "image") return false;
  // Other lines depend on these.
  if (["hosts", "classes"].includes(String(path[0])) && path.length <= 2) return false;
  const around = fieldAt(root, path.slice(0, -1)).schema;
  return (
    fieldAt(root, path).isOptional || around instanceof z.ZodRecord || around instanceof z.ZodArray
  );
}
