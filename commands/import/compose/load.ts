import { basename, dirname, join, resolve } from "node:path";
import { isNode, LineCounter, parseDocument, visit } from "yaml";
import { isRemoteContext } from "../../../components/releases/schema/build";
import { type Path, pathText, renderFault } from "../../../inventory/fault";
import { isMapping, ownValue } from "../../../inventory/source";
import { didYouMean } from "../../../inventory/suggest";
import { UsageError } from "../../command-line";
import { type Note, shortList } from "../notes";
import { type ComposeFile, composeFile, isRelative, type Service, serviceFields } from "./service";
import { gapsIn, interpolate, parseEnv, type Variables } from "./variables";

/** Reads a path on the workstation; undefined if it does not exist. Only a small text file has a `text`, and only a readable folder has `entries`. */
export type ReadPath = (
  path: string,
) =>
  | { readonly isFolder: boolean; readonly text?: string; readonly entries?: readonly string[] }
  | undefined;

/** A Compose file with its variables interpolated, and with `extends` and the override file merged in. */
export interface Project {
  /** Empty if Compose would use the folder's name. */
  readonly name: string;
  readonly file: ComposeFile;
  readonly variables: Variables;
  /** Notes for the user about the file in general. */
  readonly notes: readonly Note[];
  /** Takes paths as they are written in the Compose file. */
  readonly readPath: ReadPath;
  /** Formats an error message with its position in the file. */
  readonly fault: (path: Path, reason: string) => string;
}

/** The error for the faults of a Compose file. */
export function refusal(faults: readonly string[]): UsageError {
  return new UsageError(
    ["The file cannot be imported; nothing was changed.", ...faults].join("\n  "),
  );
}

/** The workstation's environment is ignored: it is not the old machine's. These two refer to paths on that machine. */
const places: Variables = new Map([
  ["HOME", "~"],
  ["PWD", "."],
]);

/** @param envFile replaces the .env next to the Compose file @throws UsageError */
export function loadProject(path: string, readPath: ReadPath, envFile?: string): Project {
  const usual = beside(path, ".env");
  const env = envFile === undefined ? readPath(usual)?.text : textAt(envFile, readPath);
  const variables = new Map([...places, ...parseEnv(env ?? "", places)]);
  const gaps = new Set<string>();
  const read = (file: string) =>
    parseFile(file, textAt(file, readPath), (text) => {
      const filled = interpolate(text, variables);
      for (const name of gapsIn(filled)) gaps.add(name);
      return filled;
    });
  const main = read(path);
  const override = path.replace(/(\.ya?ml)?$/, ".override$1");
  const own = withExtended(main, read);
  const file = readPath(override) ? merged(own, withExtended(read(override), read)) : own;
  const why = env === undefined ? `${usual} is missing` : `not in ${envFile ?? usual}`;
  return {
    name: (variables.get("COMPOSE_PROJECT_NAME") || file.name) ?? "",
    file,
    variables,
    notes: [
      ...noteIf(
        readPath(override),
        `${basename(override)} is merged into it, as Compose does`,
        false,
      ),
      ...noteIf(gaps.size > 0, `no value for ${shortList(gaps)}: ${why}`, true),
      ...noteIf("include" in file, "without include: import each of these files by itself", true),
    ],
    readPath: (written) => {
      const place = beside(path, written);
      return readPath(resolve(place) === resolve(usual) ? (envFile ?? usual) : place);
    },
    fault: main.fault,
  };
}

const noteIf = (applies: unknown, text: string, breaks: boolean) =>
  applies ? [{ text, breaks }] : [];

const beside = (file: string, path: string) =>
  isRelative(path) ? join(dirname(file), path) : path;

function textAt(path: string, readPath: ReadPath): string {
  const found = readPath(path);
  if (found?.text !== undefined) return found.text;
  const reason = !found
    ? "does not exist; check its path, or copy it from the old machine"
    : found.isFolder
      ? "is a folder; name the file in it"
      : "cannot be read as text; check its path and its permissions";
  throw refusal([`${path} ${reason}`]);
}

interface Parsed extends Pick<Project, "file" | "fault"> {
  readonly path: string;
}

/** No message quotes the text, because it may contain secrets. */
function parseFile(file: string, text: string, fill: (text: string) => string): Parsed {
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
  const noYaml = (offset: number) =>
    refusal([at(offset, "is not valid YAML; `docker compose config` says why")]);
  if (document.errors[0]) throw noYaml(document.errors[0].pos[0]);
  visit(document, {
    Alias(_, node) {
      if (!node.resolve(document)) throw noYaml(node.range![0]);
    },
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
  const data: unknown = document.toJS({ maxAliasCount: 10_000 });
  if (isOldestFormat(data))
    throw refusal([
      at(
        0,
        "is in Compose's oldest format; put its services below a line `services:`, and indent them",
      ),
    ]);
  const result = composeFile.safeParse(data);
  if (result.success) return { path: file, file: result.data, fault };
  throw refusal(
    result.error.issues.map(({ path }) => fault(path as Path, shapeReason(path as Path))),
  );
}

/** Version 1 has its services at the top level. */
function isOldestFormat(data: unknown): boolean {
  return (
    isMapping(data) &&
    !("services" in data) &&
    Object.entries(data).some(
      ([key, it]) => !key.startsWith("x-") && isMapping(it) && ("image" in it || "build" in it),
    )
  );
}

function shapeReason([section = "services", name, field = ""]: Path): string {
  if (section === "services" && name === undefined)
    return "there are no `services`; name a Compose file, like docker-compose.yml";
  const example = ownValue<{ description?: string }>(serviceFields, String(field))?.description;
  const advice = example
    ? `write it like \`${field}: ${example}\``
    : "`docker compose config` says why";
  return `is not a valid Compose value; ${advice}`;
}

function withExtended(top: Parsed, read: (path: string) => Parsed): ComposeFile {
  const resolved = (from: Parsed, name: string, seen: readonly string[]): Service => {
    const { extends: base, ...own } = from.file.services[name]!;
    if (base === undefined) return own;
    const other = base.file === undefined ? from : read(beside(from.path, base.file));
    const refused = (reason: string) =>
      refusal([from.fault(["services", name, "extends"], reason)]);
    const [names, key] = [Object.keys(other.file.services), `${other.path} ${base.service}`];
    if (!names.includes(base.service))
      throw refused(
        `${other.path} has no service ${base.service}; ${didYouMean(base.service, names)}`,
      );
    if (seen.includes(key)) throw refused("is circular; remove it");
    return merged(rebased(resolved(other, base.service, [...seen, key]), base.file ?? "."), own);
  };
  const services = Object.keys(top.file.services).map(
    (name) => [name, resolved(top, name, [])] as const,
  );
  return { ...top.file, services: Object.fromEntries(services) };
}

/** Paths in an extended file are relative to that file. */
function rebased(service: Service, file: string): Service {
  const { volumes = [], env_file = [], build } = service;
  const { context = "." } = build ?? {};
  return {
    ...service,
    ...(build &&
      !isRemoteContext(context) && { build: { ...build, context: beside(file, context) } }),
    volumes: volumes.map((it) =>
      it.source?.startsWith(".")
        ? { ...it, source: beside(file, it.source).replace(/^(?=\w)/, "./") }
        : it,
    ),
    env_file: env_file.map((it) => ({ ...it, path: beside(file, it.path) })),
  };
}

/** Mappings are merged and lists concatenated, but a command is replaced, and so is a mount with the same target. */
function merged<Value>(base: Value, over: Value, field = ""): Value {
  if (Array.isArray(base) && Array.isArray(over) && !/^(command|entrypoint|test)$/.test(field)) {
    const key = (it: unknown) =>
      isMapping(it) && typeof it["target"] === "string" ? it["target"] : JSON.stringify(it);
    return [...new Map([...base, ...over].map((it) => [key(it), it])).values()] as Value;
  }
  if (!isMapping(base) || !isMapping(over)) return over ?? base ?? over;
  const both = Object.entries(over).map(([key, it]) => [key, merged(ownValue(base, key), it, key)]);
  return { ...base, ...Object.fromEntries(both) } as Value;
}
