/** Reads the files that an inventory includes. */
import { existsSync, realpathSync } from "node:fs";
import { resolve } from "node:path";
import { InventoryError } from "../inventory-error";
import { inventoryData, parseYaml } from "../parse";
import { inventoryOf, isInProject, readInventory } from "../project";
import { readText, TextFileError } from "../text-file";
import { includesOf, isTypeScript, type ReadIncluded, withIncludes } from "./resolve";
import { loadTypeScript } from "./typescript";

/** It reads and loads each file once. */
export function includeReader(project: string, stack: string): ReadIncluded {
  const known = new Map<string, ReturnType<ReadIncluded>>();
  return (file) => {
    if (!known.has(file)) known.set(file, readIncluded(project, stack, file));
    return known.get(file)!;
  };
}

function readIncluded(project: string, stack: string, file: string): ReturnType<ReadIncluded> {
  const path = resolve(project, file);
  if (!existsSync(path))
    return {
      obstacle: "does not exist; write its path relative to the project, like stacks/shared.yaml",
    };
  if (!isInProject(project, realpathSync(path)))
    return {
      obstacle:
        "is a link that leaves the project, and so would be in no backup; move the file into the project",
    };
  try {
    const text = readText(path);
    return isTypeScript(file)
      ? loadTypeScript(project, stack, file)
      : parseYaml({ file, text }, "one section");
  } catch (error) {
    if (error instanceof TextFileError) return { obstacle: error.reason };
    const { code } = error as NodeJS.ErrnoException;
    return { obstacle: `cannot be read (${code}); name a YAML or TypeScript file` };
  }
}

/**
 * A stack's inventory with its includes, as plain data that is not validated; undefined if its file
 * is empty.
 * @param file another one than the stack's own, relative to the project
 * @throws InventoryError if a file cannot be parsed; Error if the stack has no inventory
 */
export function declaredInventory(
  project: string,
  stack: string,
  file = inventoryOf(project, stack),
): unknown {
  const text = readInventory(project, stack, file);
  if (inventoryData(text, file) === undefined) return undefined;
  const { source, faults } = withIncludes(
    parseYaml({ file, text }, "one key"),
    includeReader(project, stack),
  );
  if (faults.length > 0) throw new InventoryError(faults);
  return source.value;
}

/** The files that a stack's inventory includes. None of them is run. */
export const includedBy = (project: string, stack: string): string[] =>
  includesOf(inventoryData(readInventory(project, stack)));
