import { type Document, isNode, LineCounter, parseDocument, visit } from "yaml";
import { type Path, pathText, renderFault } from "#inventory/fault";
import { isMapping } from "#inventory/is-mapping";
import { parseYaml } from "#inventory/parse";
import { ownValue } from "#inventory/source";
import { type SyntaxFault, syntaxFaults } from "#inventory/syntax-faults";
import { allAliases, characterFault, expansionFault } from "#inventory/yaml-limits";
import { refusal } from "./files";
import { type ComposeFile, composeFile, serviceFields } from "./service";

/** One Compose file with its variables interpolated. */
export interface Parsed {
  readonly path: string;
  readonly file: ComposeFile;
  /** Formats an error message with its position in the file. */
  readonly fault: (path: Path, reason: string) => string;
}

export const noServices = "there are no `services`; name a Compose file, like docker-compose.yml";

/** No message quotes a value, because it may be a secret. @throws UsageError */
export function parseFile(file: string, text: string, fill: (text: string) => string): Parsed {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, {
    lineCounter,
    merge: true,
    prettyErrors: false,
    logLevel: "error",
  });
  const at = (offset: number, reason: string, path: Path = []) => {
    const { line, col: column } = lineCounter.linePos(offset);
    return renderFault({
      file,
      line: Math.max(line, 1),
      column: Math.max(column, 1),
      path: pathText(path),
      reason,
    });
  };
  const fault = (path: Path, reason: string) => {
    const nodes = path.map((_, index) => document.getIn(path.slice(0, index + 1), true));
    return at(nodes.findLast(isNode)?.range?.[0] ?? 0, reason, path);
  };
  const noText = characterFault(text);
  if (noText !== undefined) throw refusal([at(noText.offset, noText.reason)]);
  const syntax = withoutValues(document, text).map(({ offset, wholeLine, reason }) =>
    at(wholeLine ? offset - lineCounter.linePos(offset).col + 1 : offset, reason),
  );
  const [error] = document.errors;
  if (error?.code === "DUPLICATE_KEY") {
    const { line, col } = lineCounter.linePos(error.pos[0]);
    const { faults } = parseYaml({ file, text }, "`services`");
    const same = faults.find((fault) => fault.line === line && fault.column === col);
    // The inventory's parser does not look into `x-` sections.
    throw refusal([
      same
        ? renderFault(same)
        : at(error.pos[0], "this key is written twice; remove one of the two"),
    ]);
  }
  if (error) throw refusal(syntax);
  const excess = expansionFault(document);
  if (excess !== undefined) throw refusal([at(excess.offset, excess.reason)]);
  visit(document, {
    Value(key, node) {
      if (node.tag?.startsWith("!"))
        throw refusal([
          at(
            node.range![0],
            "has a tag, such as !reset; import what `docker compose config` prints",
          ),
        ]);
      if (key !== "key" && "value" in node && node.value !== null) node.value = fill(node.source!);
    },
  });
  const data: unknown = document.toJS(allAliases);
  if (isOldestFormat(data))
    throw refusal([
      at(
        0,
        "is in Compose's oldest format; put its services below a line `services:`, and indent them",
      ),
    ]);
  const result = composeFile.safeParse(data);
  // Indentation with no-break spaces is valid YAML, but leaves no services.
  if (syntax.length > 0 && Object.keys(result.data?.services ?? {}).length === 0)
    throw refusal(syntax);
  if (result.success) return { path: file, file: result.data, fault };
  throw refusal(
    result.error.issues.map(({ path }) => fault(path as Path, shapeReason(path as Path))),
  );
}

/** The inventory parser's messages, without the parts of the text that the YAML library quotes. */
function withoutValues(document: Document.Parsed, text: string): SyntaxFault[] {
  for (const error of document.errors)
    error.message = error.message.replace(/(?<=\w): .*|(?<=^Invalid escape sequence) .*/s, "");
  // Compose accepts what the library only warns of.
  document.warnings = [];
  return syntaxFaults(document, text);
}

/** Version 1 has its services at the top level. */
function isOldestFormat(data: unknown): boolean {
  return (
    isMapping(data) &&
    !("services" in data) &&
    Object.entries(data).some(
      ([key, value]) =>
        !key.startsWith("x-") && isMapping(value) && ("image" in value || "build" in value),
    )
  );
}

function shapeReason([section = "services", name, field = ""]: Path): string {
  if (section === "services" && name === undefined) return noServices;
  if (section === "include")
    return "is not a valid Compose value; write it like `include: [db/compose.yml]`";
  const example = ownValue<{ description?: string }>(serviceFields, String(field))?.description;
  const advice = example
    ? `write it like \`${field}: ${example}\``
    : "`docker compose config` says why";
  return `is not a valid Compose value; ${advice}`;
}
