import { existsSync, type Stats, statSync } from "node:fs";
import { join, parse, resolve } from "node:path";
import { includeReader } from "./include/files";
import { InventoryError } from "./inventory-error";
import { manifestFiles } from "./manifest-files";
import { projectFolder } from "./project";
import { readSite, type Texts } from "./read";
import type { Site } from "./site";
import type { SourceText } from "./source";
import { readText, TextFileError } from "./text-file";
import type { ChartPlace, InventoryLayer } from "./validate/contract";

export interface SiteFiles {
  /** Path of the inventory, relative to the project. */
  readonly inventory: string;
  /** For an included function. @default the name of the inventory's file */
  readonly stack?: string;
  /** Path of the overlay, relative to the project. @default absent: the inventory alone */
  readonly overlay?: string;
  /** Folder that relative paths start from. @default the nearest one upwards with a Pulumi.yaml */
  readonly project?: string;
}

/**
 * Reads an inventory and looks for the charts it names. Faults name the files as they were given
 * here.
 * @param layers the list in components/layers.ts
 * @param warn receives a line for each setting that is valid but probably does not work
 * @throws InventoryError with all faults at once
 */
export function loadSite(
  layers: readonly InventoryLayer[],
  files: SiteFiles,
  warn?: (line: string) => void,
): Site {
  return readSite(layers, textsOf(files), warn);
}

/** Reads the files of an inventory. @throws InventoryError if a file cannot be read */
export function textsOf(files: SiteFiles): Texts {
  const project = files.project ?? projectFolder(process.cwd());
  return {
    inventory: sourceText(project, files.inventory, "croft:inventory"),
    ...(files.overlay ? { overlay: sourceText(project, files.overlay, "CROFT_OVERLAY") } : {}),
    readIncluded: includeReader(project, files.stack ?? parse(files.inventory).name),
    chartAt: (path) => chartAt(resolve(project, path)),
    textAt: textAt(project),
  };
}

/**
 * Reads files relative to the project; undefined for one that cannot be read. @throws TextFileError
 */
export const textAt =
  (project: string) =>
  (file: string): string | undefined => {
    try {
      return readText(resolve(project, file), file);
    } catch (error) {
      if (error instanceof TextFileError) throw error;
      return undefined;
    }
  };

function sourceText(project: string, file: string, namedBy: string): SourceText {
  try {
    return { file, text: readText(resolve(project, file)) };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const why =
      error instanceof TextFileError
        ? error.reason
        : `${code === "ENOENT" ? "does not exist" : `cannot be read (${code})`}; check ${namedBy}`;
    throw new InventoryError([{ file, line: 1, column: 1, path: "", reason: `the file ${why}` }]);
  }
}

function chartAt(path: string): ChartPlace {
  const found = statOf(path);
  if (typeof found === "string") return found;
  if (manifestFiles(path).length > 0) return "manifests";
  const isChart = found.isDirectory()
    ? existsSync(join(path, "Chart.yaml"))
    : path.endsWith(".tgz");
  return isChart ? "chart" : "no-chart";
}

function statOf(path: string): Stats | "absent" | "unreadable" {
  try {
    return statSync(path, { throwIfNoEntry: false }) ?? "absent";
  } catch {
    // A loop of symbolic links, a folder without access, or a name that is too long.
    return "unreadable";
  }
}
