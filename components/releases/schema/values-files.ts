import { isMap, isNode, LineCounter, parseAllDocuments } from "yaml";
import type { Fault, Path } from "#inventory/fault";
import { helmYaml } from "#inventory/helm-yaml";
import { isMapping } from "#inventory/is-mapping";
import { shown } from "#inventory/one-line";
import { withSiteDomain } from "#inventory/site-domain";
import {
  locate,
  type Position,
  positionKey,
  type Source,
  type SourceText,
  valueAt,
} from "#inventory/source";
import { firstYamlFault } from "#inventory/syntax-faults";
import { TextFileError } from "#inventory/text-file";
import { allAliases } from "#inventory/yaml-limits";

/** Like Helm with several `--values`: mappings are merged, and anything else is replaced. */
export function mergedValues(under: unknown, over: unknown): unknown {
  if (!isMapping(under) || !isMapping(over)) return over;
  const entries = Object.entries(over).map(([key, value]) => [
    key,
    mergedValues(under[key], value),
  ]);
  return { ...under, ...Object.fromEntries(entries) };
}

/**
 * Completes the releases with their values files and the site's domain.
 * @param textAt reads a file of the project; undefined if it cannot
 */
export function withReleaseValues(
  written: Source,
  textAt: (path: string) => string | undefined,
): { source: Source; faults: Fault[] } {
  const merged = withValuesFiles(written, textAt);
  const { source, faults } = withSiteDomain(merged.source);
  return { source, faults: [...merged.faults, ...faults] };
}

/**
 * Merges each release's `valuesFiles` into its `values`. A fault in one of these values is then
 * reported at its line in the file.
 */
function withValuesFiles(
  source: Source,
  textAt: (path: string) => string | undefined,
): { source: Source; faults: Fault[] } {
  const releases = valueAt(source.value, ["releases"]);
  const faults: Fault[] = [];
  if (!isMapping(releases)) return { source, faults };
  const positions = new Map<string, Position>();
  const entries = Object.entries(releases).map(([name, release]) => {
    const files = valueAt(release, ["valuesFiles"]);
    if (!isMapping(release) || !("chart" in release) || !Array.isArray(files))
      return [name, release];
    const layers = files.flatMap((file: unknown, index) => {
      if (typeof file !== "string") return [];
      const refuse = (reason: string) => {
        faults.push(locate(source, { path: ["releases", name, "valuesFiles", index], reason }));
        return [];
      };
      try {
        const text = textAt(file);
        return text === undefined
          ? refuse(
              `${shown(file)} cannot be read; write the path of a YAML file relative to the project`,
            )
          : parseValues({ file, text }, ["releases", name, "values"], positions, faults);
      } catch (error) {
        if (!(error instanceof TextFileError)) throw error;
        return refuse(`${shown(file)} ${error.reason}`);
      }
    });
    return [
      name,
      { ...release, values: [...layers, release["values"] ?? {}].reduce(mergedValues, {}) },
    ];
  });
  const value = { ...(source.value as object), releases: Object.fromEntries(entries) as unknown };
  return { source: { value, positions: new Map([...positions, ...source.positions]) }, faults };
}

/** Adds to `positions` and `faults`. @returns the values of each of its documents */
function parseValues(
  { file, text }: SourceText,
  root: Path,
  positions: Map<string, Position>,
  faults: Fault[],
): unknown[] {
  const lineCounter = new LineCounter();
  const at = (offset: number): Position => {
    const { line, col } = lineCounter.linePos(offset);
    return { file, line, column: col };
  };
  const refuse = (offset: number, reason: string) => (
    faults.push({ ...at(offset), path: "", reason }),
    []
  );
  const note = (node: unknown, path: Path): void => {
    for (const { key, value } of isMap(node) ? node.items : []) {
      if (isNode(key)) positions.set(positionKey([...path, String(key)]), at(key.range![0]));
      note(value, [...path, String(key)]);
    }
  };
  const documents = [...parseAllDocuments(text, { ...helmYaml, lineCounter, prettyErrors: false })];
  const fault = firstYamlFault(documents, text);
  if (fault !== undefined) return refuse(fault.offset, fault.reason);
  return documents.flatMap((document) => {
    note(document.contents, root);
    try {
      const values: unknown = document.toJS(allAliases) ?? {};
      return isMapping(values)
        ? values
        : refuse(document.range[0], "a values file must be a mapping; write `name: value` lines");
    } catch (error) {
      return refuse(document.range[0], (error as Error).message);
    }
  });
}
