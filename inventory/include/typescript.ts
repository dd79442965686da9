/**
 * Runs an included TypeScript file. Its types are not checked here: `tsc` and editors do that, and
 * the data are validated anyway.
 */
import { realpathSync } from "node:fs";
import { createRequire } from "node:module";
import { join, relative, sep } from "node:path";
import type * as Jiti from "jiti" with { "resolution-mode": "import" };
import type { Stack } from "../../types/inventory";
import { type Fault, type Path, pathText } from "../fault";
import type { Parsed } from "../parse";
import { isInProject, packageRoot, plainConfigOf } from "../project";
import { type Position, positionKey } from "../source";
import { deepest } from "../yaml-limits";
import type { Included } from "./resolve";

const nodeRequire = createRequire(__filename);

/** Loads the TypeScript of a project. Most sites have none, and need not load the compiler. */
export function typeScriptLoader(project: string): (path: string) => unknown {
  const { createJiti } = nodeRequire("jiti") as typeof Jiti;
  // Its default may be a folder that other users can write to.
  const fsCache = join(project, "node_modules/.cache/jiti");
  return createJiti(join(project, "index.ts"), { fsCache, interopDefault: false });
}

/** @param file relative to the project */
export function loadTypeScript(folder: string, stack: string, file: string): Included {
  const project = realpathSync(folder);
  const load = typeScriptLoader(project);
  const attempt = (make: () => unknown): { value: unknown } | Parsed => {
    const cached = new Set(Object.keys(nodeRequire.cache));
    try {
      const value = make();
      const outside = loadedSince(cached).find((path) => !isInProject(project, path));
      if (outside === undefined) return { value };
      const reason = `imports ${outside}, which is outside the project, and so would be in no backup; move it into the project`;
      return refused({ file, line: 1, column: 1, path: "", reason });
    } catch (error) {
      return refused(faultOf(error, project, file));
    } finally {
      // Another stack must not find what this one has left in a module's variables.
      for (const path of loadedSince(cached)) delete nodeRequire.cache[path];
    }
  };

  const loaded = attempt(() => load(join(project, file)));
  if (!("value" in loaded)) return loaded;
  const { default: exported } = Object(loaded.value) as { default?: unknown };
  if (exported === undefined) {
    const reason =
      "exports nothing; write `export default` before a part of an inventory, or a function that returns one";
    return refused({ file, line: 1, column: 1, path: "", reason });
  }
  if (typeof exported !== "function") return sourceOf(exported, file);
  return (domain) => {
    const argument: Stack = { name: stack, config: plainConfigOf(project, stack), domain };
    const returned = attempt(() => (exported as (stack: Stack) => unknown)(argument));
    return "value" in returned ? sourceOf(returned.value, file) : returned;
  };
}

/** The modules that are neither of a package nor Croft's own. */
function loadedSince(cached: ReadonlySet<string>): string[] {
  const isCrofts = (path: string) => path.startsWith(join(packageRoot(), "dist", sep));
  return Object.keys(nodeRequire.cache).filter(
    (path) => !cached.has(path) && !path.split(sep).includes("node_modules") && !isCrofts(path),
  );
}

const refused = (fault: Fault): Parsed => ({
  source: { value: undefined, positions: new Map() },
  faults: [fault],
});

/** At the innermost place in the project that its stack names. */
function faultOf(error: unknown, project: string, file: string): Fault {
  const { message, stack = "" } = error instanceof Error ? error : new Error(String(error));
  const places = [...stack.matchAll(/(\/[^():\n]+\.ts):(\d+):(\d+)/g)].filter(
    ([, path]) => isInProject(project, path!) && !path!.includes("/node_modules/"),
  );
  const [, path, line = 1, column = 1] = places[0] ?? [];
  return {
    file: path === undefined ? file : relative(project, path),
    line: Number(line),
    column: Number(column),
    path: "",
    reason: message.split("\n")[0]!.trim(),
  };
}

/**
 * Code has no line for a value, so all are at the start of the file. An undefined field counts as
 * absent.
 */
function sourceOf(exported: unknown, file: string): Parsed {
  const start = { file, line: 1, column: 1 };
  const positions = new Map<string, Position>();
  const faults: Fault[] = [];
  const copy = (value: unknown, path: Path): unknown => {
    positions.set(positionKey(path), { ...start, ...(value === null && { isRemoval: true }) });
    const refuse = (reason: string) => void faults.push({ ...start, path: pathText(path), reason });
    if (faults.length > 0) return undefined;
    if (path.length > deepest)
      return refuse("is nested too deeply, or contains itself; write a copy there");
    if (value === null || ["string", "number", "boolean"].includes(typeof value)) return value;
    if (Array.isArray(value)) return value.map((item, index) => copy(item, [...path, index]));
    if (value === undefined || Object.getPrototypeOf(value) !== Object.prototype)
      return refuse(
        "is not plain data; return it at once, without a promise, and pass an output of Pulumi to `datacentre({ secrets })`",
      );
    const entries = Object.entries(value as object).filter(([, inner]) => inner !== undefined);
    return Object.fromEntries(entries.map(([name, inner]) => [name, copy(inner, [...path, name])]));
  };
  return { source: { value: copy(exported, []), positions }, faults };
}
