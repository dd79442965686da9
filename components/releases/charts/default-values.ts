/** The values that a chart and its subcharts have unless the inventory says otherwise. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { list } from "tar";
import { parse } from "yaml";
import { helmYaml } from "#inventory/helm-yaml";
import { allAliases } from "#inventory/yaml-limits";
import { type Fields, fieldsOf } from "../../kubernetes/live/api/fields";
import { mergedValues } from "../schema/values-files";
import { listAt } from "./objects";

/** By their paths below the chart. */
type Files = ReadonlyMap<string, Buffer>;

const isWanted = (path: string) =>
  /(^|\/)(Chart\.yaml|values\.yaml|charts\/[^/]+\.tgz)$/.test(path);

/** @param chart a folder or a .tgz that Helm has rendered */
export function defaultValues(chart: string): Fields {
  if (!statSync(chart).isDirectory()) return valuesIn(unpacked(readFileSync(chart)));
  const paths = readdirSync(chart, { recursive: true, encoding: "utf8" }).filter(isWanted);
  return valuesIn(new Map(paths.map((path) => [path, readFileSync(join(chart, path))])));
}

function unpacked(archive: Buffer): Files {
  const files = new Map<string, Buffer>();
  list({
    sync: true,
    filter: isWanted,
    onReadEntry(entry) {
      const chunks: Buffer[] = [];
      entry.on("data", (chunk) => chunks.push(chunk));
      entry.on("end", () => files.set(entry.path.replace(/^[^/]+\//, ""), Buffer.concat(chunks)));
    },
  }).end(archive);
  return files;
}

const dataOf = (files: Files, path: string) =>
  fieldsOf(parse(String(files.get(path) ?? ""), { ...helmYaml, ...allAliases }));

function subchartsIn(files: Files): Files[] {
  const below = (folder: string): Files =>
    new Map(
      [...files].flatMap(([path, bytes]) =>
        path.startsWith(folder) ? [[path.slice(folder.length), bytes]] : [],
      ),
    );
  return [...files].flatMap(([path, bytes]) => {
    if (/^charts\/[^/]+\.tgz$/.test(path)) return [unpacked(bytes)];
    const [folder] = /^charts\/[^/]+\/(?=Chart\.yaml$)/.exec(path) ?? [];
    return folder === undefined ? [] : [below(folder)];
  });
}

/** Those of a subchart are below its name, or below each of its aliases. */
function valuesIn(files: Files): Fields {
  const dependencies = listAt(dataOf(files, "Chart.yaml"), "dependencies");
  const ofSubcharts = subchartsIn(files).flatMap((subchart) => {
    const { name } = dataOf(subchart, "Chart.yaml");
    const uses = dependencies.filter((dependency) => dependency["name"] === name);
    const keys = uses.length === 0 ? [name] : uses.map(({ alias }) => alias ?? name);
    const values = valuesIn(subchart);
    return keys.map((key) => [String(key), values] as const);
  });
  return fieldsOf(mergedValues(Object.fromEntries(ofSubcharts), dataOf(files, "values.yaml")));
}
